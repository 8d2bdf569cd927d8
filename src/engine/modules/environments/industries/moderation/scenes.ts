/** The picture of moderation: the flagged posts in the order of their review, and the one that each moderator has. */
import type { Host } from '../../../../contract/host.ts';
import type { QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { abbreviate, describeServers, keepLargest, MAX_SERVERS } from '../shared/scene.ts';
import type { Values } from './params.ts';
import { findItem, type ModerationState, QUEUED } from './state.ts';

/** Keeps the scale finite if there are no uploads, so that posts stay in the catalogue for ever. */
const MAX_LIFETIME_SECONDS = 3600;
/** A post has the full size once every visitor has seen it for this share of its time in the catalogue. */
const FULL_SIZE_SHARE = 0.2;

const HARMFUL: SceneStyle = { label: 'Harmful post', colour: 'wrong' };
const BENIGN: SceneStyle = { label: 'Benign post', colour: 'grey', pale: true };

const ORDER_CAPTIONS: Record<Values['order'], string> = {
  first: 'oldest go first',
  chance: 'most suspicious go first',
  reach: 'fastest-spreading harm goes first',
};

/** `item` is the post's index in the catalogue. */
function describePost(
  { serial, itemViews, isHarmful }: ModerationState,
  item: number,
  placeInLine = 0,
): QueueItem {
  const views = itemViews[item];
  return {
    id: serial[item],
    name: `Post ${serial[item] + 1}`,
    at: placeInLine,
    size: views,
    style: isHarmful[item] ? HARMFUL : BENIGN,
    text: isHarmful[item] && views > 1 ? `Harmful, seen ${abbreviate(views)} times` : undefined,
  };
}

function listWaitingPosts(state: ModerationState): QueueItem[] {
  const { status, serial, rank } = state;
  const waiting: number[] = [];
  for (let item = 0; item < status.length; item++) if (status[item] === QUEUED) waiting.push(item);
  // Under a team architecture every rank is NaN, so the order of upload decides.
  waiting.sort((a, b) => rank[a] - rank[b] || serial[a] - serial[b]);
  return waiting.map((item, placeInLine) => describePost(state, item, placeInLine));
}

/** The post that a moderator is reviewing. `serial` is its upload's number, or -1 for an idle moderator. */
function describeReview(state: ModerationState, serial: number): QueueItem | null {
  if (serial < 0) return null;
  const item = findItem(state, serial);
  if (item !== undefined) return describePost(state, item);
  return { id: serial, name: `Post ${serial + 1}, expired`, at: 0, style: { ...BENIGN, label: '' } };
}

export function scenes(state: ModerationState, { n }: Host, values: Values): Scene[] {
  const { catalogue: catalogueSize, uploads: uploadsPerSecond, visits: visitsPerSecond } = values;
  const lifetimeSeconds = Math.min(MAX_LIFETIME_SECONDS, catalogueSize / uploadsPerSecond);
  const fullSize = FULL_SIZE_SHARE * lifetimeSeconds * visitsPerSecond;
  const serving = Array.from(state.currentSerial.subarray(0, MAX_SERVERS), (serial) =>
    describeReview(state, serial),
  );
  return [
    {
      kind: 'queues',
      label: 'Flagged posts',
      caption: state.usesArchitecture ? undefined : ORDER_CAPTIONS[values.order],
      main: !state.usesArchitecture,
      isLabelled: true,
      size: { label: 'Views', unit: '', max: fullSize },
      serverLabel: 'moderator',
      queues: [
        {
          name: 'Flagged posts',
          length: state.waiting,
          items: keepLargest(listWaitingPosts(state)),
          ...describeServers(state, n, serving),
        },
      ],
    },
  ];
}
