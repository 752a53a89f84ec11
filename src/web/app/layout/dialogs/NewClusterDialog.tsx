/**
 * The new cluster dialog: size, seed and optional advanced settings, with a live preview of the
 * equivalent command.
 */

import { useState, type SubmitEvent, type JSX } from 'react';
import { englishNewCluster } from '#i18n/en/new-cluster.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { PROFILES_DEFAULT_FIRST, releaseOf, type EtcdVersion } from '#base/etcd-version.ts';
import { newClusterLine, type NewClusterInput } from '#web/store/command-lines.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 9] as const;

/** Advanced settings, initialized to etcd's defaults. */
interface AdvancedOptions {
  readonly isPaper: boolean;
  readonly profile: EtcdVersion;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly enableV2: boolean;
  readonly async: boolean;
  readonly snapshotCount: string;
  readonly latency: string;
}

/** Returns the election settings that a cluster has unless the command overrides them. */
const electionDefaults = (
  profile: EtcdVersion,
  isPaper: boolean,
): Pick<AdvancedOptions, 'isPaper' | 'preVote' | 'checkQuorum'> => ({
  isPaper,
  preVote: !isPaper && releaseOf(profile).preVote,
  checkQuorum: !isPaper,
});

const DEFAULTS: AdvancedOptions = {
  profile: '3.5',
  ...electionDefaults('3.5', false),
  enableV2: false,
  async: false,
  snapshotCount: '',
  latency: '',
};

function inputOf(nodes: number, seed: string, more: AdvancedOptions): NewClusterInput {
  const { profile, isPaper } = more;
  const usual = electionDefaults(profile, isPaper);
  return {
    preset: isPaper ? 'paper' : undefined,
    nodes,
    seed: /^\d{1,15}$/.test(seed) ? Number(seed) : undefined,
    profile: profile === DEFAULTS.profile ? undefined : profile,
    preVote: more.preVote === usual.preVote ? undefined : more.preVote,
    checkQuorum: more.checkQuorum === usual.checkQuorum ? undefined : more.checkQuorum,
    enableV2: more.enableV2 ? true : undefined,
    storage: more.async ? 'async' : undefined,
    snapshotCount: /^[1-9]\d{0,8}$/.test(more.snapshotCount)
      ? Number(more.snapshotCount)
      : undefined,
    latency: more.latency.trim() === '' ? undefined : more.latency.trim(),
  };
}

interface MoreProps {
  readonly more: AdvancedOptions;
  readonly change: (part: Partial<AdvancedOptions>) => void;
}

function VersionField({ more, change }: MoreProps): JSX.Element {
  const messages = useMessages(englishNewCluster);
  return (
    <label className="field field-small">
      <span>{messages.profile}</span>
      <Select
        value={more.profile}
        options={PROFILES_DEFAULT_FIRST.map((profile) => [profile, profile])}
        onChange={(profile) =>
          change({
            profile,
            preVote: electionDefaults(profile, more.isPaper).preVote,
            ...(releaseOf(profile).hasV2 ? {} : { enableV2: false }),
          })
        }
      />
    </label>
  );
}

function MoreSettings({ more, change }: MoreProps): JSX.Element {
  const messages = useMessages(englishNewCluster);
  const checks: readonly (readonly ['preVote' | 'checkQuorum' | 'enableV2' | 'async', string])[] = [
    ['preVote', messages.preVote],
    ['checkQuorum', messages.checkQuorum],
    ['enableV2', messages.enableV2],
    ['async', messages.async],
  ];
  return (
    <Stack as="details" className="new-cluster-more">
      <summary>{messages.more}</summary>
      <Row gap={12} align="stretch" wrap className="new-cluster-fields">
        <label className="field field-small">
          <span>{messages.snapshotCount}</span>
          <input
            {...VERBATIM}
            className="mono"
            inputMode="numeric"
            placeholder={messages.snapshotDefault}
            value={more.snapshotCount}
            onChange={(event) => change({ snapshotCount: event.target.value })}
          />
        </label>
        <label className="field field-small">
          <span>{messages.latency}</span>
          <input
            {...VERBATIM}
            className="mono"
            placeholder="2ms..8ms"
            pattern="\s*\d+(\.\d+)?(us|µs|ms|s)(\.\.\d+(\.\d+)?(us|µs|ms|s))?\s*"
            value={more.latency}
            onChange={(event) => change({ latency: event.target.value })}
          />
        </label>
      </Row>
      {checks
        .filter(([name]) => name !== 'enableV2' || releaseOf(more.profile).hasV2)
        .map(([name, text]) => (
          <label key={name} className="check">
            <input
              type="checkbox"
              checked={more[name]}
              onChange={(event) => change({ [name]: event.target.checked })}
            />
            <span>{text}</span>
          </label>
        ))}
    </Stack>
  );
}

export function NewClusterDialog(): JSX.Element {
  const messages = useMessages();
  const words = useMessages(englishNewCluster);
  const { newRun } = useActions();
  const run = useAppState((state) => state.frame?.run);
  const [nodes, setNodes] = useState<number>(run === undefined || run.nodes === 0 ? 3 : run.nodes);
  const [seed, setSeed] = useState(String(run?.seed ?? 1));
  const [more, setMore] = useState({
    ...DEFAULTS,
    ...electionDefaults(DEFAULTS.profile, run?.preset === 'paper'),
  });
  const change = (part: Partial<AdvancedOptions>): void => setMore({ ...more, ...part });
  const input = inputOf(nodes, seed, more);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    newRun(input);
  };
  return (
    <Dialog title={messages.header.newCluster}>
      <Stack as="form" gap={12} align="start" className="new-cluster" onSubmit={submit}>
        <p>
          {messages.actions.newExplained}{' '}
          <CommandButton id="members" variant="link" size="inline">
            {words.changeMembers}
          </CommandButton>
        </p>
        <fieldset>
          <legend>{messages.actions.membersLabel}</legend>
          {SIZES.map((size) => (
            <label key={size} className="check">
              <input
                type="radio"
                name="nodes"
                aria-label={messages.actions.size(size)}
                checked={nodes === size}
                onChange={() => {
                  setNodes(size);
                }}
              />
              <span>{size}</span>
            </label>
          ))}
        </fieldset>
        <label className="check">
          <input
            type="checkbox"
            checked={more.isPaper}
            onChange={({ target }) => change(electionDefaults(more.profile, target.checked))}
          />
          <span>{messages.navigation.preset.explained}</span>
        </label>
        <VersionField more={more} change={change} />
        <label className="field field-small">
          <span>{messages.actions.seed}</span>
          <input
            {...VERBATIM}
            className="mono"
            inputMode="numeric"
            pattern="[0-9]{1,15}"
            value={seed}
            onChange={(event) => {
              setSeed(event.target.value);
            }}
          />
        </label>
        <MoreSettings more={more} change={change} />
        <Row as="p" align="stretch" className="new-cluster-line">
          <span className="prompt">$</span>{' '}
          <code>
            <CommandLine line={newClusterLine(input)} />
          </code>
        </Row>
        <Button type="submit" variant="primary">
          {messages.actions.start}
        </Button>
        <CommandButton id="attach" variant="link">
          {messages.controls.commands.attach}
        </CommandButton>
      </Stack>
    </Dialog>
  );
}
