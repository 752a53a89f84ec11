/** The plain data that a cluster drawing shows, and the choices of what to draw. */

import type { Frame, MemberView } from '#protocol/frame.ts';
import type { PictureDetail } from '#protocol/lesson-picture.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { isUser } from '#i18n/user.ts';

export interface DrawnClient {
  readonly name: string;
  /** The name that is shown. */
  readonly title: string;
  readonly state: 'idle' | 'pending' | 'frozen' | 'failed';
  readonly request?: string | undefined;
  readonly result?: string | undefined;
  /** The member that it is talking to, or last talked to. */
  readonly member?: string | undefined;
}

/** A member's copy of a key. Unless it is set, `text` says why not. */
export interface StoredValue {
  readonly key: string;
  readonly text: string;
  readonly isSet: boolean;
}

export interface MemberNote {
  readonly kind: 'fault' | 'note';
  readonly text: string;
}

type ByMember<T> = Readonly<Record<string, T>> | undefined;

export interface ClusterData extends Pick<Frame, 'members' | 'links' | 'partition'> {
  readonly membership?: Frame['membership'] | undefined;
  readonly clients: readonly DrawnClient[];
  readonly values?: ByMember<StoredValue>;
  /** Further lines of a member's label. */
  readonly notes?: ByMember<readonly MemberNote[]>;
  /** Replaces the role or status beside a member's name. */
  readonly statuses?: ByMember<string>;
  /** Hides everything that this member cannot know: the others' states, and the network's. */
  readonly seenBy?: string | undefined;
}

export type ClusterDetail = PictureDetail | 'indexes' | 'buttons';

export const USUAL_DETAILS: readonly ClusterDetail[] = [
  'roles',
  'terms',
  'timers',
  'quorum',
  'indexes',
];

export interface SceneOptions {
  readonly width: number;
  readonly height: number;
  readonly messages: LocaleMessages;
  readonly details?: readonly ClusterDetail[];
  /** `large` sizes the text for a projector. A `thumbnail` labels members only with their names. */
  readonly size?: 'large' | 'thumbnail' | undefined;
  /** Whether buttons must be large enough for a finger. */
  readonly touch?: boolean;
  /** Whether a partition gives up buttons, roles and long titles before it drops the indexes. */
  readonly keepsIndexes?: boolean;
  /** Lines to reserve for notes, so that a new note does not move the members. */
  readonly noteLines?: number;
  /** Whether to leave out that a side cannot commit. */
  readonly hidesVerdict?: boolean;
  /** The time (µs) of a full timer ring. By default, each member's own timeout fills its ring. */
  readonly fullRingMicros?: number;
}

/** Additions to the live cluster view. */
export type ClusterExtra = Partial<ClusterData> & Pick<SceneOptions, 'noteLines'>;

const addressOf = (url: string): string =>
  url
    .replace(/^https?:\/\//, '')
    .replace(/\/$/, '')
    .replace(/^localhost:/, '127.0.0.1:');

/** Returns whether an endpoint, which is a name or a URL, refers to a member. */
export const isEndpoint = (
  { name, clientUrl }: MemberView,
  endpoint: string | undefined,
): boolean =>
  endpoint !== undefined &&
  (endpoint === name || (clientUrl !== '' && addressOf(endpoint) === addressOf(clientUrl)));

/** Describes a frame's clients by their current activity. */
export const drawnClients = (
  { clients, members }: Pick<Frame, 'clients' | 'members'>,
  messages: LocaleMessages,
): readonly DrawnClient[] =>
  clients.map(({ name, frozen, activity, awaitsLeader, endpoint }) => ({
    name,
    title: isUser(name) ? messages.you : name,
    state: frozen ? 'frozen' : activity === undefined ? 'idle' : 'pending',
    request: activity,
    result: frozen
      ? messages.lives.frozen
      : awaitsLeader === true
        ? messages.stage.awaitsLeader
        : /^(put|get|del|txn)\b/.test(activity ?? '')
          ? messages.stage.waiting
          : undefined,
    member: members.find((member) => isEndpoint(member, endpoint))?.name,
  }));
