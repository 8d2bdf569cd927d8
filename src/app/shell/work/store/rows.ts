import type { WorkRow } from '../../../common/store/work/collection.ts';
import { awaitsBody, isBookmark, type WorkItem } from '../../../common/store/work/items.ts';
import { lessonWork } from '../../../lessons/store/drafts.ts';
import { progressWork } from '../../../lessons/store/storedProgress.ts';
import { programWork } from '../../../playground/code/store/drafts.ts';
import { scenarioWork } from '../../../playground/store/scenarioWork.ts';

const kindLabels = {
  scenario: 'Scenario',
  program: 'Program',
  lesson: 'Lesson',
  progress: 'Lesson progress',
};

export const collections = [scenarioWork, programWork, lessonWork, progressWork];

/** The rows of all kinds, newest first. */
export const listWork = (items: ReadonlyMap<string, WorkItem>): WorkRow[] =>
  collections
    .flatMap((collection) => collection.list(items))
    .filter(({ item, tag, isDamaged }) => isDamaged || !isBookmark({ ...item, tag }))
    .sort((a, b) => b.item.updatedAt - a.item.updatedAt);

const labelOf = ({ kind, owner }: WorkItem): string => (owner === undefined ? kindLabels[kind] : 'Exercise');

const timeFormat = new Intl.DateTimeFormat([], { dateStyle: 'medium', timeStyle: 'short' });

/** "Scenario · 4 Jan 2027, 21:52 · orders.csv". */
export const describeRow = ({ item, detail, isDamaged }: WorkRow): string =>
  [
    isDamaged && 'Damaged',
    awaitsBody(item) && 'Cannot be read now',
    labelOf(item),
    item.updatedAt > 0 && timeFormat.format(item.updatedAt),
    detail,
  ]
    .filter(Boolean)
    .join(' · ');

export const matchesQuery = ({ item, title, detail = '' }: WorkRow, query: string): boolean =>
  `${title} ${labelOf(item)} ${detail}`.toLowerCase().includes(query.trim().toLowerCase());
