import { isLong, nameFor } from './longTexts.ts';
import type { Command } from '../engine/contract/command.ts';
import type { Value } from '../engine/contract/params.ts';
import { several, single } from '../engine/contract/scenario.ts';
import { ownInWords } from '../questions/own.ts';
import type { Question, Setting } from '../questions/question.ts';
import { settingOf } from '../questions/world.ts';
import { handInWords, readHand } from './hands.ts';
import { firstRows, type Page, type Scale } from './page.ts';

/**
 * What the address holds after its #: the question, and all that differs from how it begins, readable and in any order:
 * `how-many?agents=4&side=talk&bell=0&scale=map&environment.steps=20`.
 */

export const KEPT_ELSEWHERE =
  'This world is too long for a link: it stands in the browser where it was made, and in its file.';

/** Paths of what can be changed in a world: "environment.steps", "faults.0.id". */
const changeable = new RegExp(
  `^(${single.join('|')}|(${several.join('|')})\\.\\d)\\.[a-zA-Z][a-zA-Z0-9]{0,40}$`,
);

const scales: readonly string[] = ['run', 'curve', 'map'] satisfies Scale[];
const doors: readonly string[] = [
  'questions',
  'change',
  'mine',
  'evidence',
  'remedies',
] satisfies Page['door'][];

export interface Address {
  question: Question;
  setting: Setting;
  scale: Scale;
  /** What the runs are followed by over time. */
  follow: string | null;
  /** The dial that gives the rows of the map. */
  rowsBy: number;
  /** What was done by hand. */
  deeds: readonly Command[];
  door: Page['door'];
  /** False where only a question is named: then it begins with its guess. */
  isAnswered: boolean;
  /** What could not be read, in words; '' if all could. */
  problem: string;
}

export function addressOf({
  question,
  setting,
  scale,
  stage,
  follow,
  rowsBy,
  deeds,
  door,
}: Pick<Page, 'question' | 'setting' | 'scale' | 'stage' | 'follow' | 'rowsBy' | 'deeds' | 'door'>): string {
  if (stage !== 'open') return question.id;
  const said = new URLSearchParams({ [nameOf(question)]: String(setting.at), side: setting.side });
  if (question.own) said.set('task', ownInWords(question.own));
  question.dials.forEach(({ id }, i) => said.set(id, textOf(setting.dials[i])));
  for (const [path, value] of Object.entries(setting.changes ?? {}))
    said.set(path, isLong(value) ? nameFor(value) : textOf(value));
  if (question.rival !== undefined && question.rival !== setting.side) said.set('rival', question.rival);
  if (scale !== 'curve') said.set('scale', scale);
  if (rowsBy !== firstRows(question)) said.set('rows', question.dials[rowsBy].id);
  if (follow !== null) said.set('follow', follow);
  for (const deed of deeds) said.append('hand', handInWords(deed));
  if (door !== null) said.set('door', door);
  return `${question.id}?${said}`;
}

/** The axis by the last part of its path: "agents", "liars". */
const nameOf = ({ axis }: Question): string => axis.path.slice(axis.path.lastIndexOf('.') + 1);

/** Texts stand as they are, but for those that would be read as something else. */
const textOf = (value: Value): string =>
  valueOf(String(value)) === value ? String(value) : JSON.stringify(value);

/** A number, a yes or no, a table, a text in quotes, or else the text itself. */
export function valueOf(text: string): Value {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value !== 'object' || Array.isArray(value)) return value as Value;
  } catch {
    // Plain text, such as the id of a part.
  }
  return text;
}

/** Reads an address; null if it names no question. What cannot be read stands as the question has it, and `problem` says so. */
export function readAddress(hash: string, questions: readonly Question[]): Address | null {
  const text = hash.replace(/^#/, '');
  const end = text.indexOf('?');
  const id = end < 0 ? text : text.slice(0, end);
  const question = questions.find((one) => one.id === id);
  if (!question) return null;
  const said = new URLSearchParams(end < 0 ? '' : text.slice(end + 1));
  // It has its place among the sides already.
  said.delete('rival');
  const problems: string[] = [];
  const task = said.get('task');
  if (question.own && task !== null && task !== ownInWords(question.own))
    problems.push(`task: ${task.slice(0, 60)}; expected numbers like ${ownInWords(question.own)}.`);
  said.delete('task');
  const take = (
    name: string,
    allowed: (value: Value) => boolean,
    otherwise: Value,
    expected: string,
  ): Value => {
    const found = said.get(name);
    said.delete(name);
    if (found === null) return otherwise;
    const value = valueOf(found);
    if (allowed(value)) return value;
    problems.push(`${name}: ${found.slice(0, 40)}; expected ${expected}.`);
    return otherwise;
  };
  const start = settingOf(question);
  const { axis, sides, dials } = question;
  const isAnswered = end >= 0;
  const at = take(
    nameOf(question),
    (value) => axis.values.includes(Number(value)),
    start.at,
    `one of ${axis.values.join(', ')}`,
  );
  // In one's own task there is the door to its numbers, too.
  const ways = doors.filter((door) => door !== 'mine' || question.own !== undefined);
  const door = take('door', (value) => ways.includes(String(value)), '', `one of ${ways.join(', ')}`);
  const names = sides.map((side) => side.id);
  const side = take(
    'side',
    (value) => names.includes(String(value)),
    start.side,
    `one of ${names.join(', ')}`,
  );
  const scale = take(
    'scale',
    (value) => scales.includes(String(value)),
    'curve',
    `one of ${scales.join(', ')}`,
  );
  // What a run can be followed by is known only once it is there.
  const follow = take('follow', (value) => typeof value === 'string', '', 'the name of a measure') || null;
  const turned = dials.map((dial, i) =>
    take(dial.id, (value) => dial.values.includes(value), start.dials[i], `one of ${dial.values.join(', ')}`),
  );
  const ids = dials.map(({ id }) => id);
  const rows = take(
    'rows',
    (value) => ids.includes(String(value)),
    ids[firstRows(question)],
    `one of ${ids.join(', ')}`,
  );
  const deeds = said.getAll('hand').flatMap((text) => {
    const deed = readHand(text);
    if (!deed) problems.push(`hand: ${text.slice(0, 40)}; expected a deed such as crash_agent_3_at_12.5.`);
    return deed ?? [];
  });
  said.delete('hand');
  const changes: Record<string, Value> = {};
  for (const [path, value] of said) {
    if (path === 'kept') problems.push(KEPT_ELSEWHERE);
    else if (changeable.test(path)) changes[path] = valueOf(value);
    else
      problems.push(`${path.slice(0, 40)}: nothing of that name; expected a path such as environment.steps.`);
  }
  if (question.recording !== undefined && Object.keys(changes).length > 0)
    problems.push('No log travels with a link: this one comes with the page.');
  const setting: Setting = {
    at: Number(at),
    side: String(side),
    dials: turned,
    ...(Object.keys(changes).length > 0 ? { changes } : {}),
  };
  return {
    question,
    setting,
    scale: scale as Scale,
    follow: follow === null ? null : String(follow),
    rowsBy: ids.indexOf(String(rows)),
    deeds: deeds.toSorted((a, b) => a.time - b.time),
    door: (door || null) as Page['door'],
    isAnswered,
    problem: problems.join(' '),
  };
}
