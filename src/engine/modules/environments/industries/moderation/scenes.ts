import type { Host } from '../../../../contract/host.ts';
import type { QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { abbreviate, keepLargest, MAX_SERVERS } from '../shared/scene.ts';
import type { Values } from './params.ts';
import { type ModerationState, QUEUED } from './state.ts';

const MAX_LIFETIME_SECONDS = 3600;
/** A post has the full size once every visitor has seen it for this share of its time in the catalogue. */
const FULL_SIZE_SHARE = 0.2;

const HARMFUL: SceneStyle = { label: 'Harmful post', colour: 'wrong' };
const BENIGN: SceneStyle = { label: 'Benign post', colour: 'grey', pale: true };

const ORDERS: Record<Values['order'], string> = {
  first: 'oldest go first',
  chance: 'most suspicious go first',
  reach: 'fastest-spreading harm goes first',
};

export function scenes(state: ModerationState, { n }: Host, values: Values): Scene[] {
  const { status, itemViews, isHarmful, serial, rank } = state;
  const lifetime = Math.min(MAX_LIFETIME_SECONDS, values.catalogue / values.uploads);
  const fullSize = FULL_SIZE_SHARE * lifetime * values.visits;
  const waiting: number[] = [];
  for (let item = 0; item < status.length; item++) if (status[item] === QUEUED) waiting.push(item);
  // A team's queue has no ranks.
  waiting.sort((a, b) => rank[a] - rank[b] || serial[a] - serial[b]);
  const toItem = (item: number, at: number): QueueItem => ({
    id: serial[item],
    name: `Post ${serial[item] + 1}`,
    at,
    size: itemViews[item],
    style: isHarmful[item] ? HARMFUL : BENIGN,
    text:
      isHarmful[item] && itemViews[item] > 1
        ? `Harmful, seen ${abbreviate(itemViews[item])} times`
        : undefined,
  });
  const serving = Array.from(state.currentSerial.subarray(0, MAX_SERVERS), (id): QueueItem | null => {
    if (id < 0) return null;
    const item = id % serial.length;
    // A newer upload can replace a post while it is being reviewed.
    return serial[item] === id
      ? toItem(item, 0)
      : { id, name: `Post ${id + 1}, expired`, at: 0, style: { ...BENIGN, label: '' } };
  });
  return [
    {
      kind: 'queues',
      label: 'Flagged posts',
      caption: state.usesArchitecture ? undefined : ORDERS[values.order],
      main: !state.usesArchitecture,
      isLabelled: true,
      size: { label: 'Views', unit: '', max: fullSize },
      serverLabel: 'moderator',
      queues: [
        {
          name: 'Flagged posts',
          length: state.waiting,
          items: keepLargest(waiting.map(toItem)),
          servers: n,
          serving,
        },
      ],
    },
  ];
}
