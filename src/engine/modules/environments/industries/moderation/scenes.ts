import type { Host } from '../../../../contract/host.ts';
import type { QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { abbreviate, MAX_ROW_ITEMS, MAX_SERVERS } from '../shared/scene.ts';
import type { Values } from './params.ts';
import { type ModerationState, QUEUED, REMOVED } from './state.ts';

const MAX_LIFETIME_SECONDS = 3600;
/** A post has the full size once every visitor has seen it for this share of its time in the catalogue. */
const FULL_SIZE_SHARE = 0.2;

const HARMFUL: SceneStyle = { label: 'Harmful post', colour: 'wrong', glyph: '!' };
const HARMFUL_REMOVED: SceneStyle = { label: 'Harmful, removed', colour: 'blue', glyph: '✓' };
const BENIGN: SceneStyle = { label: 'Benign post', colour: 'grey', pale: true };

const ORDERS: Record<Values['order'], string> = {
  first: 'oldest go first',
  chance: 'most suspicious go first',
  reach: 'fastest-spreading harm goes first',
};

/** As much text as a disc of this size has room for. */
function describeViews(views: number, fullSize: number): string | undefined {
  if (views > fullSize) return `${abbreviate(views)} views`;
  return views > fullSize / 6 ? abbreviate(views) : undefined;
}

export function scenes(state: ModerationState, { n }: Host, values: Values): Scene[] {
  const { status, itemViews, isHarmful, serial, rank, feed } = state;
  const lifetime = Math.min(MAX_LIFETIME_SECONDS, values.catalogue / values.uploads);
  const fullSize = FULL_SIZE_SHARE * lifetime * values.visits;
  const waiting: number[] = [];
  const removed: number[] = [];
  for (let item = 0; item < status.length; item++) {
    if (status[item] === QUEUED) waiting.push(item);
    else if (status[item] === REMOVED && isHarmful[item]) removed.push(item);
  }
  // A team's queue has no ranks.
  waiting.sort((a, b) => rank[a] - rank[b] || serial[a] - serial[b]);
  removed.sort((a, b) => serial[b] - serial[a]);
  const harmStyle = (item: number): SceneStyle => (status[item] === REMOVED ? HARMFUL_REMOVED : HARMFUL);
  const toItem = (item: number, at: number): QueueItem => ({
    id: serial[item],
    name: `Post ${serial[item] + 1}`,
    at,
    size: itemViews[item],
    style: isHarmful[item] ? harmStyle(item) : BENIGN,
    text: isHarmful[item] ? describeViews(itemViews[item], fullSize) : undefined,
  });
  // A long queue shows its large posts and an even sample of the others, chosen by serial number so that it holds still.
  const stride = Math.ceil(waiting.length / MAX_ROW_ITEMS);
  const isShown = (item: number): boolean => serial[item] % stride === 0 || itemViews[item] > fullSize / 50;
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
      caption: stride > 1 ? `1 in ${stride} small ones shown` : undefined,
      main: !state.usesArchitecture,
      size: { label: 'Views', unit: '', max: fullSize },
      serverLabel: 'moderator',
      queues: [
        {
          name: state.usesArchitecture ? 'for the team' : ORDERS[values.order],
          length: state.waiting,
          items: waiting.flatMap((item, place) => (isShown(item) ? toItem(item, place) : [])),
          servers: n,
          serving,
        },
        {
          name: 'from the top',
          length: 0,
          note: 'The feed',
          items: feed.map(toItem),
        },
        {
          name: 'removed lately',
          length: 0,
          note: `${removed.length} harmful`,
          items: removed.slice(0, MAX_ROW_ITEMS).map(toItem),
        },
      ],
    },
  ];
}
