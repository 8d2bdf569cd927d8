import type { Host } from '../../../../contract/host.ts';
import type { QueueItem, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { abbreviate, MAX_ROW_ITEMS, suspicionHeight } from '../shared/scene.ts';
import type { Values } from './params.ts';
import {
  CLEARED,
  harmLogOdds,
  IN_REVIEW,
  type ModerationState,
  QUEUED,
  REMOVED,
  UNFLAGGED,
} from './state.ts';

/** The axis spans an item's mean time in the catalogue, up to this limit. */
const MAX_AXIS_SECONDS = 3600;
/** An item fills its row once every visitor has seen it for this share of the axis. */
const FULL_SIZE_SHARE = 0.4;
const MAX_POSTS = 500;

const HARMFUL: SceneStyle = { label: 'Harmful, not yet reviewed', colour: 'wrong', glyph: '!' };
const HARMFUL_REMOVED: SceneStyle = { label: 'Harmful, removed', colour: 'blue', glyph: '×' };
const HARMFUL_CLEARED: SceneStyle = { label: 'Harmful, cleared by mistake', colour: 'ochre', glyph: '!' };
const BENIGN: SceneStyle = { label: 'Benign post', colour: 'grey', pale: true };
const EXPIRED: SceneStyle = { label: 'Expired post', colour: 'grey' };
const REVIEWED_HARM: Record<number, SceneStyle | undefined> = {
  [REMOVED]: HARMFUL_REMOVED,
  [CLEARED]: HARMFUL_CLEARED,
};
const IN_REVIEW_MARK = 'In review now';

const CAPTIONS: Record<Values['order'], string> = {
  first: 'moderators take the oldest, whatever its views',
  chance: 'moderators take the most suspicious',
  reach: 'moderators take the fastest-spreading harm first',
};

/** As much text as a disc of this size has room for. */
function describeViews(views: number, fullSize: number): string | undefined {
  if (views > fullSize / 2) return `${abbreviate(views)} views`;
  return views > fullSize / 10 ? abbreviate(views) : undefined;
}

export function scenes(state: ModerationState, { now }: Host, values: Values): Scene[] {
  const { status, itemViews, isHarmful, serial, uploadedAt } = state;
  const span = Math.min(MAX_AXIS_SECONDS, values.catalogue / values.uploads);
  const fullSize = FULL_SIZE_SHARE * span * values.visits;
  const waiting: number[] = [];
  const reviewed: number[] = [];
  for (let item = 0; item < status.length; item++)
    if (status[item] !== UNFLAGGED && status[item] !== IN_REVIEW)
      (status[item] === QUEUED ? waiting : reviewed).push(item);
  const toItem = (item: number): QueueItem => ({
    id: serial[item],
    name: `Post ${serial[item] + 1}`,
    at: now - uploadedAt[item],
    size: itemViews[item],
    height: suspicionHeight(harmLogOdds(state, values, item)),
    style: !isHarmful[item] ? BENIGN : (REVIEWED_HARM[status[item]] ?? HARMFUL),
    text: isHarmful[item] ? describeViews(itemViews[item], fullSize) : undefined,
  });
  // A large catalogue shows its large posts and an even sample of the others, chosen by serial number so that it holds still.
  const stride = Math.ceil(status.length / MAX_POSTS);
  const sample = (items: number[]): QueueItem[] =>
    items.filter((item) => serial[item] % stride === 0 || itemViews[item] > fullSize / 50).map(toItem);
  const clauses = [
    !state.usesArchitecture && CAPTIONS[values.order],
    stride > 1 && `1 in ${stride} small posts shown`,
  ];
  // A newer upload can replace a post while it is being reviewed.
  const inReview = [...state.currentSerial.subarray(0, MAX_ROW_ITEMS)]
    .filter((id) => id >= 0)
    .map((id): QueueItem => {
      const item = id % serial.length;
      const post =
        serial[item] === id ? toItem(item) : { id, name: `Post ${id + 1}`, at: span, style: EXPIRED };
      return { ...post, mark: IN_REVIEW_MARK };
    });
  return [
    {
      kind: 'queues',
      label: 'Flagged posts',
      caption: clauses.filter(Boolean).join('; '),
      main: !state.usesArchitecture,
      axis: { label: 'Time since upload', unit: 's', max: span },
      size: { label: 'Views', unit: '', max: fullSize },
      heightLabel: 'More suspicious',
      queues: [
        {
          name: 'Reviewed',
          length: 0,
          note: `${state.correctRemovals} harmful removed so far`,
          items: [...sample(reviewed), ...inReview],
        },
        { name: 'Not reviewed', length: state.waiting, items: sample(waiting) },
      ],
    },
  ];
}
