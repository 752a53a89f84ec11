import { describe, expect, it } from 'vitest';
import { TerminalUser } from '#runtime/testing/terminal-user.ts';

const TRANSACTION = `
compares:
version(“a”) = “0”

success requests (get, put, delete):
put a new

failure requests (get, put, delete):
put a old`;

describe('pasting into a terminal', () => {
  it.each([
    ['a transcript', [`$ etcdctl txn -i${TRANSACTION}\n\nSUCCESS\n\nOK\n$ echo done`]],
    ['a transcript without prompts', [`etcdctl txn --interactive\n${TRANSACTION}`]],
    ['commented headings', [`etcdctl txn -i${TRANSACTION.replaceAll(/^(?=.*:$)/gm, '# ')}`]],
    [
      'a transcript without blank lines',
      [`# etcdctl txn -i${TRANSACTION.replaceAll('\n\n', '\n')}`],
    ],
    [
      'a transcript that shows the Enter key',
      [`etcdctl txn -i${TRANSACTION.replaceAll('\n\n', '\n⏎\n')}\n>`],
    ],
    ['text for the running program', ['etcdctl txn -i', `${TRANSACTION}\n\nSUCCESS`]],
    ['text that arrives before the program reads', ['sleep 1.5; etcdctl txn', '\nput a new\n\n\n']],
    ['the rest of a here-document', ['etcdctl txn <<EOF', '\nput a new\n\n\nEOF']],
  ])('runs a transaction from %s', async (_, pastes) => {
    const user = await TerminalUser.open();
    for (const text of pastes) await user.paste(text, { seconds: 1 });
    await user.wait(1);
    expect((await user.paste('etcdctl get a')).output).toBe('a\nnew\n');
    expect(user.page.output()).not.toMatch(/Error|not found/);
    expect(await user.page.isReproducible()).toBe(true);
  });

  it('does not give the next pasted command to a password prompt', async () => {
    const user = await TerminalUser.open();
    const text = '$ etcdctl user add ann\nPassword of ann:\n$ etcdctl user list';
    expect((await user.paste(text, { seconds: 5 })).notes).toEqual([]);
    expect((await user.paste('secret\nsecret')).output).toMatch(/User ann created\nann\n$/);
  });

  it('shows the same advice once per paste, and each different correction', async () => {
    const user = await TerminalUser.open();
    const text = 'ssh a\nscp a b:\ndocker logs a\ndocker logs b\netcdctl set a 1\netcdctl set b 2';
    for (const _ of [1, 2])
      expect((await user.paste(text)).notes.map(({ id }) => id)).toEqual([
        'one-machine',
        'member-logs',
        'v2-command',
        'v2-disabled',
        'v2-command',
      ]);
  });

  it('explains the paths of a real machine', async () => {
    const user = await TerminalUser.open();
    for (const [text, ...ids] of [
      ['sudo cp etcd etcdutl /usr/local/bin/', 'already-installed'],
      ['mv etcd* /usr/bin', 'already-installed'],
      ['cp etcd-v3.5.16-linux-amd64/etcd /opt', 'already-installed'],
      ['cat /etc/systemd/system/etcd.service', 'no-service'],
      ['cat > /usr/lib/systemd/system/etcd.service <<END\n[Unit]\nEND', 'no-service'],
      ['echo a | sudo tee /etc/systemd/system/etcd.service', 'no-service'],
      ['touch etcd.service; mv etcd.service /etc/systemd/system/', 'no-service'],
      ['echo a > /etc/etcd/etcd.conf', 'missing-directory'],
      ['cat missing; cp missing /tmp; grep a etcd.service'],
      ['echo a | grep etcdctl; echo a | egrep web.service'],
      ['ls /var/lib/etcd*; ls /tmp/etcd-2025.01.02.db; cat etcd-3.5.log'],
    ] as const)
      expect(
        (await user.paste(text)).notes.map(({ id }) => id),
        text,
      ).toEqual(ids);
  });

  it('saves a configuration file by following the note', async () => {
    const user = await TerminalUser.open();
    const text = 'name: “a”\n\n# –b\nlog-level: warn\n';
    const { notes } = await user.paste(text);
    for (const each of [notes[0]?.lines?.[0] ?? '', text]) await user.paste(each, { seconds: 0.1 });
    await user.page.controller.input('main', '', true);
    await user.wait(1);
    expect((await user.paste('cat FILE')).output).toBe(text);
  });

  it('points out the commands that wait behind a watch, which work in a new terminal', async () => {
    const user = await TerminalUser.open();
    const { notes } = await user.paste('$ etcdctl watch a\n$ etcdctl put a 1', { seconds: 3 });
    expect(notes).toMatchObject([
      { id: 'keeps-running' },
      { id: 'paste-waits', lines: ['etcdctl put a 1'] },
    ]);
    await user.paste(notes[1]?.lines?.[0] ?? '', { terminal: 'terminal-2' });
    expect((await user.interrupt()).notes).toMatchObject([{ id: 'paste-dropped' }]);
    expect(user.page.output()).toMatch(/PUT\na\n1\n$/);
  });

  it.each(['set -e\nfalse', 'exit 1', 'unknown || exit 1'])(
    'stops after %j, as a script does',
    async (start) => {
      const user = await TerminalUser.open();
      const { output, notes } = await user.paste(`${start}\necho late`);
      expect(output).not.toContain('late');
      expect(notes).toMatchObject([{ id: 'paste-dropped', lines: ['echo late'] }]);
    },
  );

  it('knows the functions and aliases from earlier pastes', async () => {
    const user = await TerminalUser.open();
    await user.paste('greet() { echo "$@"; }\nalias say=echo');
    expect((await user.paste('greet % ls\nsay b')).output).toBe('% ls\nb\n');
  });

  it('continues in the new cluster after `play new`', async () => {
    const user = await TerminalUser.open();
    const { output } = await user.paste(
      'play new --nodes 5\netcdctl member list | wc -l\necho end',
    );
    expect(output).toBe('5\nend\n');
  });

  it('runs thousands of commands in order', async () => {
    const user = await TerminalUser.open();
    const lines = Array.from({ length: 3000 }, (_, at) => `${at}\n`);
    expect((await user.paste(lines.map((line) => `echo ${line}`).join(''))).output).toBe(
      lines.join(''),
    );
  });
});
