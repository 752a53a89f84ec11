/** Faults in members' disks. */

import * as v from 'valibot';

import type { EventId } from '#base/brand.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { BitFlipLocation } from '#etcd/wal/disk-faults.ts';
import { formatLatencyRange } from '#terminal/play/play-flags.ts';
import { defineFault, flag, inSubmenu, nodes, onMembers } from '#sim/faults/definition.ts';
import { flushPendingExit } from '#sim/faults/disk-control.ts';
import { wipeMember } from '#sim/faults/process-control.ts';
import { planMembers } from '#sim/faults/targets.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import { latencySchema, whole } from '#sim/run/options.ts';
import { isSlower, sameLatency } from '#sim/state/links.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { nowOf, type SimState } from '#sim/state/sim-state.ts';

/** The file to corrupt in a data directory: the newest WAL or snapshot file, or a specific name. */
const DATA_FILE = /^(?:wal|snap)(?:\/[0-9a-f]{16}-[0-9a-f]{16}\.(?:wal|snap))?$/;

const bytes = whole(0, 2 ** 40);

/** Changes to a disk. Omitted fields are left unchanged. */
const diskSettings = v.object({
  walLatency: flag('latency', 'latency', latencySchema),
  backendLatency: flag('backend-latency', 'latency', latencySchema),
  /** Whether all writes fail for lack of space. */
  full: flag('full', 'switch', v.boolean()),
  failFsync: flag('fail-fsync', 'switch', v.boolean()),
  /** Number of unsynced bytes kept on power loss. `false` makes it random again. */
  tear: flag('tear', 'count-or-off', v.union([bytes, v.literal(false)])),
  /** Flips one bit in a file, at a given byte offset or at random. */
  corrupt: flag('corrupt', 'place', v.union([bytes, v.literal('random')])),
  /** The file to corrupt. The default is the newest WAL segment. */
  corruptFile: flag(
    'file',
    'text',
    v.pipe(v.string(), v.regex(DATA_FILE, 'no file of a data directory')),
  ),
});

type DiskSettings = v.InferOutput<typeof diskSettings>;

const disk = defineFault({
  type: 'disk',
  help: [
    'play disk NODE… --latency 20ms | --backend-latency 20ms     RANGE: 20ms, 5ms..50ms, spiky:1ms..2s',
    'play disk NODE… --full | --fail-fsync          until --full=false, --fail-fsync=false',
    'play disk NODE… --tear BYTES                   unsynced bytes kept on power loss',
    'play disk NODE… --corrupt[=OFFSET] [--file wal|snap|NAME]     flip a bit of the write-ahead log, or of a snapshot',
  ],
  menu: inSubmenu('disk', [
    [
      ...[20, 200, 1000].map((millis) => ({
        id: `slow-${millis * 1000}`,
        label: 'diskSlow',
        value: millis * 1000,
        flags: `--latency ${millis}ms`,
      })),
      { id: 'spiky', label: 'diskSpiky', flags: '--latency spiky:1ms..2s' },
    ],
    [
      { id: 'full', label: 'diskFull', flags: '--full' },
      { id: 'tear', label: 'diskTear', flags: '--tear 7' },
      { id: 'corrupt', label: 'diskCorrupt', flags: '--corrupt' },
      { id: 'fsync', label: 'diskFsync', flags: '--fail-fsync' },
    ],
    [
      { id: 'normal', label: 'diskNormal', value: 1000, flags: '--latency 1ms' },
      { id: 'space', label: 'diskSpace', flags: '--full=false' },
      { id: 'flushes', label: 'diskFlushes', flags: '--fail-fsync=false' },
    ],
  ]),
  fields: { nodes, settings: diskSettings },
  ...onMembers,
  checkFlags({ settings }) {
    const { corrupt, corruptFile } = settings;
    if (Object.keys(settings).length === 0)
      return 'play disk needs --latency, --backend-latency, --full, --fail-fsync, --tear or --corrupt';
    if (corruptFile === undefined) return undefined;
    if (corrupt === undefined) return '--file requires --corrupt';
    return DATA_FILE.test(corruptFile)
      ? undefined
      : `--file: the value must be wal, snap or a file such as wal/0000000000000000-0000000000000000.wal, not ${goQuote(corruptFile)}`;
  },
  plan: (core, command) =>
    planMembers(
      core,
      command.nodes,
      'disk',
      () => undefined,
      (slot, cause) => changeDisk(core, slot, command.settings, cause),
    ),
  disrupts: (
    { settings: { walLatency, backendLatency, full, failFsync, tear, corrupt } },
    options,
  ) =>
    full === true ||
    failFsync === true ||
    typeof tear === 'number' ||
    corrupt !== undefined ||
    isSlower(walLatency, options.walLatency) ||
    isSlower(backendLatency, options.backendLatency),
  active({ options }, target) {
    if (target.type === 'client') return [];
    const { latency, disk: state } = target.slot;
    return [
      ...(sameLatency(latency.wal, options.walLatency)
        ? []
        : [`disk latency ${formatLatencyRange(latency.wal)}`]),
      ...(sameLatency(latency.backend, options.backendLatency)
        ? []
        : [`disk backend-latency ${formatLatencyRange(latency.backend)}`]),
      ...(state.full ? ['disk full'] : []),
      ...(state.failFsync ? ['disk fail-fsync'] : []),
      ...(state.tear === undefined ? [] : [`disk tear ${state.tear}`]),
      ...(state.isCorrupt ? ['disk corrupt'] : []),
    ];
  },
  heal(core, target, cause) {
    if (target.type === 'client') return;
    const { slot } = target;
    const { full, failFsync, tear } = slot.disk;
    const { walLatency, backendLatency } = core.options;
    const settings = {
      ...(sameLatency(slot.latency.wal, walLatency) ? {} : { walLatency }),
      ...(sameLatency(slot.latency.backend, backendLatency) ? {} : { backendLatency }),
      ...(full ? { full: false } : {}),
      ...(failFsync ? { failFsync: false } : {}),
      ...(tear === undefined ? {} : { tear: false as const }),
    };
    if (Object.keys(settings).length > 0) changeDisk(core, slot, settings, cause);
  },
});

/** Replaces a member's disk with an empty one. */
const wipe = defineFault({
  type: 'wipe',
  // The help for `restart` covers this fault.
  help: [],
  menu: [{ id: 'wipe', when: ['stopped'] }],
  fields: { nodes },
  ...onMembers,
  plan: (core, command) =>
    planMembers(
      core,
      command.nodes,
      'wipe',
      () => undefined,
      (slot, cause) => wipeMember(core, slot, cause),
    ),
});

export const DISK_FAULTS = [disk, wipe];

/** Changes a member's disk faults or corrupts its files. */
function changeDisk(core: SimState, slot: SimMember, settings: DiskSettings, cause: EventId): void {
  const {
    walLatency,
    backendLatency,
    full,
    failFsync,
    tear,
    corrupt,
    corruptFile = 'wal',
  } = settings;
  if (walLatency !== undefined) slot.latency.wal = walLatency;
  if (backendLatency !== undefined) slot.latency.backend = backendLatency;
  if (full !== undefined || failFsync !== undefined || corrupt !== undefined)
    flushPendingExit(slot);
  if (full !== undefined || failFsync !== undefined) {
    slot.disk = {
      ...slot.disk,
      full: full ?? slot.disk.full,
      failFsync: failFsync ?? slot.disk.failFsync,
    };
    const faults = { full: slot.disk.full, failFsync: slot.disk.failFsync };
    slot.ops.push({ type: 'disk', damage: { type: 'faults', faults } });
  }
  if (tear !== undefined) slot.disk = { ...slot.disk, tear: tear === false ? undefined : tear };
  if (corrupt !== undefined) {
    const place: BitFlipLocation =
      corrupt === 'random'
        ? { type: 'drawn', draw: slot.random.nextBelow(2 ** 31) }
        : { type: 'offset', offset: corrupt };
    // Only WAL corruption counts as a fault. A snapshot may not exist, and a corrupt one is skipped
    // in favor of an older one or the WAL.
    if (corruptFile.startsWith('wal')) slot.disk = { ...slot.disk, isCorrupt: true };
    slot.ops.push({
      type: 'disk',
      damage: { type: 'flip', folder: slot.config.folder, file: corruptFile, place },
    });
  }
  core.events.emit('disk-changed', nowOf(core), cause, {
    member: slot.actor,
    setting: formatFaultSettings(settings),
  });
}
