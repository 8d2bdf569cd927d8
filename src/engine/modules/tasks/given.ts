import { readTaskList } from './read/taskList.ts';
import { CachedParser } from '../../parsing/reader.ts';

/** The default task list: a soup recipe with three parallel preparation steps. */
export const exampleTasks =
  '{"tasks": [{"name": "soup", "steps": [{}, {}, {}, {"needs": [0, 1, 2], "difficulty": 0.5}, {"needs": [3], "work": 2}]}]}';

/** Parses the task list that a user supplies as JSON, and caches the result. */
export const givenTasks = new CachedParser(readTaskList);
