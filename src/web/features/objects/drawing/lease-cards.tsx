/** The cards of objects that are held for a limited time: leases, locks and Kubernetes Leases. */

import type { JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import type {
  Contender,
  Countdown,
  LeaseObject,
  LockObject,
  ObjectView,
} from '#protocol/data/objects.ts';
import {
  chipWidth,
  clientLabel,
  clientText,
  Icon,
  itemText,
  KeyChip,
  Label,
  labelWidth,
  lastPart,
  marks,
  remarkCard,
  rowPlaces,
  shortKey,
  type CardContext,
  type ObjectCard,
} from '#web/features/objects/drawing/card-parts.tsx';

const LEASE_HEIGHT = 72;
const REMARK_HEIGHT = 18;
const LEASES_MAX = 3;
export const LOCK_HEIGHT = 156;
const CONTENDER_WIDTH = { min: 140, max: 240 } as const;
/** The default of Kubernetes' leader election, in seconds. */
const LEASE_DURATION = 15;

export const secondsLeft = ({ expiresAt }: Countdown, now: number): number | undefined =>
  expiresAt === undefined ? undefined : Math.max(0, expiresAt - now) / MICROS_PER_SECOND;

/** Formats the seconds left. Time beyond the TTL is shown separately, as in "5+1". */
export const countdownText = ({ ttl, extension }: Countdown, left: number): string =>
  extension !== undefined && left > ttl ? `${ttl}+${Math.ceil(left - ttl)}` : `${Math.ceil(left)}`;

const secondsSince = (at: number, now: number): number => Math.max(0, now - at) / MICROS_PER_SECOND;

export const isLeaseGone = ({ state }: LeaseObject): boolean =>
  state === 'expired' || state === 'ended';

export function Dial({
  x,
  y,
  radius,
  share,
}: Readonly<Record<'x' | 'y' | 'radius' | 'share', number>>): JSX.Element {
  return (
    <g
      className="object-dial"
      transform={`translate(${x} ${y}) rotate(-90)`}
      strokeWidth={2 + radius / 7}
    >
      <circle r={radius} />
      <circle r={radius} pathLength={1} strokeDasharray={`${Math.min(1, share).toFixed(3)} 1`} />
    </g>
  );
}

/** Explains a countdown that differs from the TTL. */
function leaseRemark({ extension, isCutShort }: LeaseObject, { words }: CardContext): string {
  if (isCutShort) return words.lease.cutShort;
  return extension === undefined ? '' : words.lease.extended(extension);
}

function leaseRow(lease: LeaseObject, context: CardContext): JSX.Element {
  const { now, words } = context;
  const { ttl, state, resetBy, grantedAt, keys } = lease;
  const [left, isGone, x] = [secondsLeft(lease, now), isLeaseGone(lease), 80];
  const room = context.width - x;
  const age =
    grantedAt === undefined
      ? ''
      : ` · ${words.lease.age(Math.floor(secondsSince(grantedAt, now)))}`;
  const widths = keys.map((key) => Math.min(room, chipWidth(shortKey(key))));
  const remark = leaseRemark(lease, context);
  const status = left === undefined && !isGone ? words.lease.stopped : words.lease.states[state];
  return (
    <g data-tone={isGone || lease.isCutShort ? 'failure' : 'plain'} data-state={state}>
      <Dial x={32} y={34} radius={28} share={(left ?? 0) / ttl} />
      {isGone ? (
        <Icon name="cross" x={17} y={19} size={30} />
      ) : (
        <Label
          x={32}
          y={34}
          anchor="middle"
          isBold
          text={left === undefined ? '–' : words.seconds(countdownText(lease, left))}
        />
      )}
      <g {...marks(context, { client: lease.client })}>
        <Label
          x={x}
          y={8}
          room={room}
          tone="plain"
          text={words.lease.title(clientText(lease, words), ttl) + age}
        />
      </g>
      {keys.length > 0 && <path className="object-line" d={`M63 34H${x}`} />}
      {rowPlaces(widths, room).map((place, i) => {
        const key = elementAt(keys, i);
        return (
          <KeyChip
            key={key}
            x={x + place}
            y={22}
            width={elementAt(widths, i)}
            text={shortKey(key)}
            look={isGone ? 'deleted' : 'solid'}
            {...marks(context, { key })}
          />
        );
      })}
      {remark !== '' && (
        <Label
          x={labelWidth(remark) > room ? 0 : x}
          y={60 + REMARK_HEIGHT}
          room={context.width}
          text={remark}
        />
      )}
      {/* Without a record of the grant, its keep-alives are unknown too. */}
      {grantedAt !== undefined && (
        <Label
          x={x}
          y={60}
          room={room}
          isBold
          text={resetBy === undefined ? status : words.lease.reset(resetBy)}
        />
      )}
    </g>
  );
}

export function leasesCard(leases: readonly LeaseObject[], context: CardContext): ObjectCard {
  const { titles, none, more } = context.words;
  if (leases.length === 0) return remarkCard(titles.leases, none, context, LEASE_HEIGHT);
  const shown = leases.slice(0, LEASES_MAX);
  const hasRemark = shown.some((lease) => leaseRemark(lease, context) !== '');
  const step = LEASE_HEIGHT + 8 + (hasRemark ? REMARK_HEIGHT : 0);
  return {
    title: titles.leases,
    note: leases.length > LEASES_MAX ? more : undefined,
    height: shown.length * step - 8,
    body: shown.map((lease, i) => (
      <g key={lease.id} transform={`translate(0 ${i * step})`}>
        {leaseRow(lease, context)}
      </g>
    )),
  };
}

const CONTENDER_LOOKS = {
  holds: { icon: 'lock', tone: 'plain' },
  waits: { icon: 'wait', tone: 'quiet' },
  believes: { icon: 'lock', tone: 'failure' },
  lost: { icon: 'cross', tone: 'failure' },
} as const;

/** Draws a client around x = 0. A lock that it only believes in is in a thought bubble. */
function contenderFigure(contender: Contender, room: number, context: CardContext): JSX.Element {
  const { words, now } = context;
  const { state, lease, token, write, client } = contender;
  const { icon, tone } = CONTENDER_LOOKS[state];
  const left = lease && secondsLeft(lease, now);
  const line = { x: 0, anchor: 'middle', room } as const;
  const width = write === undefined ? 0 : Math.min(room - 12, chipWidth(itemText(write)));
  return (
    <g data-tone={tone} data-state={state} {...marks(context, { client })}>
      <rect className="object-place" x={-room / 2} width={room} height={LOCK_HEIGHT} rx={10} />
      <Icon name="client" x={-46} y={10} size={40} />
      {state === 'believes' && (
        <path
          className="object-line"
          d="M26 7a22 20 0 1 0 .01 0M-3 17a3 3 0 1 0 .01 0M-12 16a1.5 1.5 0 1 0 .01 0"
        />
      )}
      {lease && <Dial x={26} y={28} radius={20} share={(left ?? 0) / lease.ttl} />}
      <Icon name={icon} x={14} y={15} size={24} />
      <Label {...line} y={62} isBold tone="plain" text={clientText(contender, words)} />
      <Label {...line} y={79} isBold text={words.lock.states[state]} />
      {tone === 'failure' && <Label {...line} y={96} text={words.lock.keyGone} />}
      {lease && left !== undefined && (
        <Label {...line} y={96} tone="quiet" text={words.lock.lease(countdownText(lease, left))} />
      )}
      {write?.isUnprotected === true ? (
        <Label {...line} y={113} isBold text={words.lock.wroteUnprotected} />
      ) : (
        token !== undefined && (
          <Label {...line} y={113} tone="quiet" text={words.lock.token(token)} />
        )
      )}
      {write && (
        <KeyChip
          x={-width / 2}
          y={125}
          width={width}
          text={itemText(write)}
          tone={write.isUnprotected ? 'failure' : 'plain'}
        />
      )}
    </g>
  );
}

export function lockCard(
  { name, isElection, contenders }: LockObject,
  context: CardContext,
): ObjectCard {
  const { width, words } = context;
  const holder = contenders.find(({ state }) => state === 'holds');
  const places = Math.max(2, Math.min(contenders.length, Math.floor(width / CONTENDER_WIDTH.min)));
  const step = Math.min(CONTENDER_WIDTH.max, width / places);
  const first = holder === undefined ? 0 : Math.max(0, contenders.indexOf(holder) + 1 - places);
  const hidden = contenders.length > places ? ` · +${contenders.length - places}` : '';
  return {
    title: isElection ? words.lock.election(name) : words.lock.title(name),
    note:
      (holder ? words.lock.holder(clientLabel(holder.client, words)) : words.lock.free) + hidden,
    height: LOCK_HEIGHT,
    body: contenders.slice(first, first + places).map((contender, i) => (
      <g
        key={contender.key}
        transform={`translate(${width / 2 + (i + 0.5 - places / 2) * step} 0)`}
      >
        {contenderFigure(contender, step - 8, context)}
      </g>
    )),
  };
}

export function holderCard(
  { key, updates, changedAt }: Extract<ObjectView, { type: 'holder' }>,
  context: CardContext,
): ObjectCard {
  const { width, words, now } = context;
  const [title, height, latest] = [`${words.titles.holder} ${lastPart(key)}`, 84, updates.at(-1)];
  if (latest?.value === undefined) return remarkCard(title, words.none, context, height);
  const names = updates.flatMap(({ value }) => value?.split(',', 1) ?? []);
  const holder = elementAt(names, names.length - 1);
  const previous = names.findLast((name) => name !== holder);
  const age = changedAt === undefined ? 0 : secondsSince(changedAt, now);
  const isOverdue = age > LEASE_DURATION;
  const x = previous === undefined ? 0 : 116;
  const room = width - x - 76;
  const body = (
    <>
      {previous !== undefined && (
        <g data-tone="quiet">
          <Icon name="client" x={30} y={2} size={40} />
          <Label x={50} y={56} anchor="middle" room={100} text={previous} />
          <Label x={50} y={74} anchor="middle" text={words.holder.previous} />
          <path className="object-line" d="M84 26h32m-6-5l6 5-6 5" />
        </g>
      )}
      <Icon name="client" x={x + 10} y={2} size={40} />
      <Label x={x + 30} y={56} anchor="middle" room={70} isBold text={holder} />
      <Label x={x + 30} y={74} anchor="middle" text={words.holder.current} />
      <g transform={`translate(${x + 76} 0)`} data-tone={isOverdue ? 'failure' : 'plain'}>
        <KeyChip
          x={0}
          y={0}
          width={Math.min(room, chipWidth(latest.value))}
          tone="plain"
          text={latest.value}
          {...marks(context, { key })}
        />
        {changedAt !== undefined && (
          <Label x={0} y={39} room={room} isBold text={words.holder.unchanged(Math.floor(age))} />
        )}
        <rect className="object-track" y={51} width={room} height={10} rx={3} />
        <rect
          className="object-fill"
          y={51}
          width={room * Math.min(1, age / LEASE_DURATION)}
          height={10}
          rx={3}
        />
        <Label
          x={room}
          y={74}
          anchor="end"
          room={room}
          text={isOverdue ? words.holder.overdue : words.holder.duration(LEASE_DURATION)}
        />
      </g>
    </>
  );
  return { title, note: words.revision(latest.revision), height, body };
}
