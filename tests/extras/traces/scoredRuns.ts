/** Two systems with the same five tasks. The right scores give w2 40% and w4 80%, and the corrections raise w2 to 80%. */
import { teamRun } from './fixtures.ts';

const TASKS = [0, 1, 2, 3, 4];
const SOLVED = { w2: 2, w4: 4 };
type System = keyof typeof SOLVED;

export const runsOf = (system: System, folder = `${system}/`) =>
  TASKS.map((task) => ({
    name: `${folder}task-${task}.json`,
    content: teamRun(`${system}-${task}`, Number(system[1])),
  }));

const rowsOf = (system: System, name: (task: number) => string): string =>
  TASKS.map((task) => `${name(task)},${Number(task < SOLVED[system])}`).join('\n');

export const byName = (system: System): string =>
  `file,score\n${rowsOf(system, (task) => `task-${task}.json`)}`;

export const byId = (...systems: System[]): string =>
  ['trace_id,score', ...systems.map((system) => rowsOf(system, (task) => `${system}-${task}`))].join('\n');

export const FIX_BY_ID = 'trace_id,score\nw2-3,1\nw2-4,1';
export const FIX_BY_FILE = 'file,score\nw2/task-3.json,1\nw2/task-4.json,1';

export const successOf = ({ groups }: { groups: { name: string; score: { mean: number } | null }[] }) =>
  Object.fromEntries(groups.map(({ name, score }) => [name, score?.mean ?? null]));
