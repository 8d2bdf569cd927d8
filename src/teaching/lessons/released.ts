import type { Lesson } from './lesson.ts';
import versions from './released.json';

/**
 * What grading needs of every version of the built-in lessons, so that students' files outlast a correction.
 * `npm run generate -- reference` appends to the list. Result files store a hash of their entry, so never edit or remove one.
 */
export const releasedLessons = versions as unknown as readonly Lesson[];
