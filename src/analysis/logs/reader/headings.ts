/** Recognizes the headings and commands that say whose log follows. */

import { PROMPT } from '#analysis/logs/reader/line-kinds.ts';

const GENERIC_NAME =
  /^(?:etcd|logs?|out(?:put)?|std(?:out|err)|journal|messages|syslog|pasted|\(\d+\)|[-_. ])*$/i;

/** Returns a file's name without folders and extensions. */
export const fileStem = (path: string): string =>
  (path.split(/[/\\]/).at(-1) ?? path).replaceAll(/\.(?:gz|log|txt|json)\b/g, '');

/** Returns a file's stem, unless any log could have that name. */
export function labelOfFile(path: string): string | undefined {
  const stem = fileStem(path);
  return GENERIC_NAME.test(stem) ? undefined : stem;
}

/** What `head` and `tail` print above each of several files. */
const FILE_HEADING = /^==> (?<path>.{1,300}) <==$/;
const LOGS_COMMAND =
  /^(?:# )?(?:sudo )?(?:kubectl|oc|k|docker|docker-compose|podman|nerdctl|crictl) (?:\S{1,200} ){0,8}logs (?<rest>[^|>;&]{1,300})/;
/** In kubectl and Docker, `-f`, `-p` and `-t` take no value. */
const TAKES_VALUE = /^(?:-[ncl]|--(?:namespace|container|selector|tail|since|until|context))$/;
const CONTAINER_ID = /^[\da-f]{12,64}$/;

function sourceOfFile(path: string): string {
  const folder = /^(?:\.\/)?(\w[\w.-]{0,100})\/[^/]{1,200}$/.exec(path)?.[1];
  return labelOfFile(path) ?? labelOfFile(folder ?? '') ?? '';
}

function sourceOfArguments(text: string): string {
  const words = text.trim().split(/\s+/);
  const [target = '', ...others] = words.filter(
    (word, at) =>
      /^\D/.test(word) && !word.startsWith('-') && !TAKES_VALUE.test(words[at - 1] ?? ''),
  );
  // kubectl accepts a container after the pod, while Compose accepts several services.
  if (others.some((other) => other !== 'etcd')) return '';
  const name = /^(?:pods?\/)?([\w.-]+)$/.exec(target)?.[1] ?? '';
  return CONTAINER_ID.test(name) || GENERIC_NAME.test(name) ? '' : name;
}

/**
 * Returns the source of the lines below a heading or a command, which is empty if it names none.
 * Returns undefined for any other line.
 */
export function sourceBelow(line: string): string | undefined {
  const path = FILE_HEADING.exec(line)?.groups?.['path'];
  if (path !== undefined) return sourceOfFile(path);
  const prompt = PROMPT.exec(line)?.[0];
  const rest = LOGS_COMMAND.exec(line.slice(prompt?.length))?.groups?.['rest'];
  if (rest !== undefined) return sourceOfArguments(rest);
  return prompt === undefined ? undefined : '';
}
