import { questionTopics } from '../questions/question.ts';
import * as all from './all.ts';
import type { Example } from './example.ts';

const topicOf = ({ listing }: Example): number => questionTopics.indexOf(listing.topic);
const rankOf = ({ listing }: Example): number => listing.rank ?? Number.MAX_SAFE_INTEGER;

export const examples: readonly Example[] = Object.values(all)
  .flat()
  .sort((a, b) => topicOf(a) - topicOf(b) || rankOf(a) - rankOf(b) || (a.id < b.id ? -1 : 1));

/** The start page. */
export const defaultExample: Example = all.hiddenPicture;
