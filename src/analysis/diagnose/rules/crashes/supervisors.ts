/** Recognizes etcd in the reports of systemd and Kubernetes, which also cover other programs. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { groupBy } from '#base/group-by.ts';
import { ANY_PROGRAM as speakers } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';

/** Combines the wordings of several programs. Unlike with `anyOf`, they may start anywhere. */
export const either = (patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'));

/** Many tools are named after etcd. */
const ETCD =
  'etcd(?![-_]?(?:ctl|backup|defrag|snapshot|operator|exporter|druid|keeper|grpc-proxy))';

/** Matches a message of systemd about etcd's unit. Old releases often omit the colon. */
export const aboutUnit = ({ source }: RegExp): RegExp =>
  new RegExp(String.raw`^(?:snap\.)?${ETCD}[\w.@-]{0,60}(?::|\.service) (?:${source})`);

/** Matches the error of `systemctl start`, which tools such as Ansible also quote. */
export const aboutJob = ({ source }: RegExp): RegExp =>
  new RegExp(String.raw`Job for ${ETCD}[\w.@-]{0,60} failed because (?:${source})`);

/** Matches the row of an etcd pod in `kubectl get pods`. */
export const aboutPod = ({ source }: RegExp): RegExp =>
  new RegExp(String.raw`\b${ETCD}-[\w.-]{1,100} +(?:${source})`);

/** `kubectl describe pod` lists each container's image before its state. */
export const IMAGE: LogMessage = { pattern: /^Image: +(?<image>\S+)$/, speakers, isGeneric: true };

/** Returns the occurrences of a state in the descriptions of etcd's containers. */
export function describedStates(facts: Facts, state: LogMessage): Occurrence[] {
  const images = facts.occurrences(IMAGE);
  return facts.occurrences(state).flatMap((one) => {
    const image = images.findLast(({ file, line }) => file === one.file && line < one.line);
    if (!/\betcd(?:[:@]|$)/.test(image?.values['image'] ?? '')) return [];
    // The name of such a file is rarely a member's.
    const isKnown = facts.members.some(({ name }) => name === one.member);
    return isKnown ? one : { ...one, member: undefined };
  });
}

/** Gives the header of `systemctl status` the member of the journal lines below it. */
export const withHost = (lines: readonly Occurrence[]): Occurrence[] =>
  [...groupBy(lines, ({ file }) => file).values()].flatMap((own) => {
    const [member, other] = new Set(own.flatMap((one) => one.member ?? []));
    return other === undefined ? own.map((one) => ({ ...one, member })) : own;
  });
