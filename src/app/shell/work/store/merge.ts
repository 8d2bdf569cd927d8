/** Adds items from elsewhere to this browser's. Nothing that is here changes. */
import { sortedJson } from '../../../../document/links/sortedJson.ts';
import { isObject } from '../../../../engine/contract/values.ts';
import {
  exerciseSlot,
  findItem,
  isBookmark,
  itemStore,
  keyOf,
  newWorkId,
  partsOf,
  readBody,
  withRelations,
  type WorkItem,
} from '../../../common/store/work/items.ts';
import { contentOf } from '../../../playground/store/sameContent.ts';

/** An item followed by its parts, which are compared and copied together. */
type Whole = [WorkItem, ...WorkItem[]];

function listWholes(items: readonly WorkItem[]): Whole[] {
  const byKey = new Map(items.map((item) => [keyOf(item), item]));
  const wholes = [...byKey.values()].map((item): Whole => [item, ...partsOf(item, byKey)]);
  const parts = new Set(wholes.flatMap((whole) => whole.slice(1)));
  return wholes.filter(([item]) => !parts.has(item));
}

/** What the user has made, without the time of saving or their place in a lesson. */
async function readContent(item: WorkItem): Promise<string> {
  const body = item.unreadable ?? (await readBody(item)) ?? null;
  if (!isObject(body)) return sortedJson(body);
  if (item.kind === 'scenario') return contentOf(body);
  const { savedAt: _savedAt, base: _base, step: _step, stepId: _stepId, ...content } = body;
  return sortedJson(content);
}

const describe = async (whole: Whole): Promise<string> =>
  [whole[0].kind, ...(await Promise.all(whole.map(readContent))).sort()].join('\n');

const isBlank = (whole: Whole): boolean => whole.length === 1 && isBookmark(whole[0]);

/** Whether an item would take the place of no work: of nothing, a bookmark, or an item that has lost its body. */
async function hasRoom({ kind, id }: WorkItem): Promise<boolean> {
  const present = findItem(kind, id);
  if (!present || isBlank([present, ...partsOf(present)])) return true;
  return (present.unreadable ?? (await readBody(present))) === undefined;
}

/** An item and its parts under a new id. An exercise that is copied without its learner becomes an ordinary program. */
export function copyWhole([item, ...parts]: Whole, changes: Partial<WorkItem>): Promise<WorkItem[]> {
  const id = newWorkId();
  const move = (slot: string): string => slot.replace(exerciseSlot(item.id, ''), exerciseSlot(id, ''));
  const moved = parts.map((part) => {
    if (part.kind === 'scenario') return { ...part, id };
    // A program that was moved aside from its exercise has no slot.
    const slot = move(part.id) === part.id ? newWorkId() : move(part.id);
    return { ...part, id: slot, earlierOf: part.earlierOf && move(part.earlierOf), owner: id };
  });
  const copies = [{ ...item, ...changes, id, owner: undefined, earlierOf: undefined }, ...moved];
  return Promise.all(copies.map(async (one) => ({ ...one, body: await readBody(one), bodyKey: undefined })));
}

/** What to write. Content that is here already is left out, and an item whose id is taken becomes a copy. */
export async function mergeItems(foreign: readonly WorkItem[], file?: string): Promise<WorkItem[]> {
  const items = [...itemStore.getState().values()];
  // A file can hold an exercise without its learner.
  const own = [...listWholes(items), ...items.filter(({ owner }) => owner).map((item): Whole => [item])];
  const contents = await Promise.all(own.map(describe));
  const known = new Set(contents);
  const listed = new Set(contents.filter((_, index) => !own[index][0].deletedAt));
  const added: WorkItem[] = [];
  for (const whole of listWholes(withRelations(foreign))) {
    const [item] = whole;
    if ((item.deletedAt ? known : listed).has(await describe(whole))) continue;
    // A program and a scenario with one id would become one item.
    const kinds = ['program', 'scenario'] as const;
    const places = kinds.some((kind) => kind === item.kind)
      ? kinds.map((kind) => ({ ...item, kind }))
      : whole;
    if (isBlank(whole) && findItem(item.kind, item.id)) continue;
    if ((await Promise.all(places.map(hasRoom))).every(Boolean)) added.push(...whole);
    else added.push(...(await copyWhole(whole, { from: file, formerId: item.formerId ?? item.id })));
  }
  return added;
}
