/** Parsers for option values. A repeatable option also receives the result so far. */
import { InvalidArgumentError } from 'commander';
import { parseValue } from '../../document/links/valueText.ts';
import type { Value } from '../../engine/contract/params.ts';
import { rejectFileName } from '../../input/importData.ts';
import { importFile } from '../../input/importFile.ts';
import { activatingValues, AUTOMATIC_COLUMNS, kindOfPath } from '../../input/kinds.ts';
import { withContext } from '../../input/report.ts';
import type { Level } from '../../analysis/studies/level.ts';
import type { ByPath } from '../../analysis/studies/study.ts';
import { readTextFile } from '../package/source.ts';

/** Splits at commas that are outside brackets. */
function splitList(text: string): string[] {
  const items: string[] = [''];
  let depth = 0;
  for (const character of text) {
    if (character === '[') depth += 1;
    if (character === ']') depth -= 1;
    if (character === ',' && depth === 0) items.push('');
    else items[items.length - 1] += character;
  }
  return items.map((item) => item.trim()).filter((item) => item !== '');
}

function splitAssignment(text: string, example: string): [path: string, value: string] {
  const at = text.indexOf('=');
  if (at < 1 || at === text.length - 1) throw new InvalidArgumentError(`Expected a form such as ${example}.`);
  return [text.slice(0, at).trim(), text.slice(at + 1).trim()];
}

/** "@graph.csv" stands for the contents of that file. */
const readValue = (text: string): Value =>
  text.startsWith('@') ? readTextFile(text.slice(1)) : parseValue(text);

/** "protocol.fanout=3". Passing a data file, such as a graph, also selects the module that uses it. */
export function parseAssignment(text: string, previous: ByPath = {}): ByPath {
  const [path, value] = splitAssignment(text, 'agents=8');
  const dataKind = kindOfPath(path);
  if (!dataKind) return { ...previous, [path]: readValue(value) };
  if (!value.startsWith('@')) {
    // Data may be given inline, but a file's name without "@" is a mistake.
    rejectFileName(value, path);
    return { ...previous, [path]: readValue(value) };
  }
  // The columns that a saved scenario names belong to the table that is being replaced.
  const columns = dataKind === 'dataset' ? AUTOMATIC_COLUMNS : {};
  const contents = readTextFile(value.slice(1));
  // This refuses an ambiguous graph, which a scenario accepts so that saved ones still open.
  if (dataKind === 'graph') withContext(value.slice(1), () => importFile(contents, '', { kind: dataKind }));
  return { ...activatingValues(dataKind), ...columns, ...previous, [path]: contents };
}

/** "agents=1,2,4". */
export function parseVary(text: string, previous: Record<string, Value[]> = {}): Record<string, Value[]> {
  const [path, list] = splitAssignment(text, 'agents=1,2,4');
  if (Object.hasOwn(previous, path))
    throw new InvalidArgumentError(`${path} is given twice; list all its values in one option.`);
  return { ...previous, [path]: splitList(list).map(readValue) };
}

/** Captures a name up to the last colon before any "=", and the rest. */
const PLAIN_NAME = /^([^=]*):(.*)$/s;
/** As in "n=1: agents=1". Captures a name up to the first colon that an assignment or nothing follows, and the rest. */
const NAME_WITH_EQUALS = /^(.*?):\s*([\w.]+=.*|)$/s;

/** "single: agents=1, architecture.id=single". Without a name, the assignments are the name. */
export function parseDesign(text: string, previous: Record<string, ByPath> = {}): Record<string, ByPath> {
  const [, label = text, assignments = text] = PLAIN_NAME.exec(text) ?? NAME_WITH_EQUALS.exec(text) ?? [];
  const name = label.trim();
  if (Object.hasOwn(previous, name)) throw new InvalidArgumentError(`The design "${name}" is given twice.`);
  const values = splitList(assignments).reduce<ByPath>((all, one) => parseAssignment(one, all), {});
  return { ...previous, [name]: values };
}

type Ranges = Record<string, readonly [number, number]>;

/** "environment.difficulty=0.1..0.6". */
export function parseRange(text: string, previous: Ranges = {}): Ranges {
  const [path, range] = splitAssignment(text, 'environment.difficulty=0.1..0.6');
  const [from, to] = range.split('..').map(Number);
  if (!(from < to)) throw new InvalidArgumentError('Expected an ascending range such as 0.1..0.6.');
  return { ...previous, [path]: [from, to] };
}

/** "environment.tokens,sent". */
export const parseList = (text: string, previous: readonly string[] = []): string[] => [
  ...previous,
  ...splitList(text),
];

/** "learner.optimal>=90". */
export function parseThreshold(text: string): Level {
  const [, measure, operator, value] = /^\s*([\w.-]+)\s*([<>]=)\s*(-?[\d.e+-]+)\s*$/.exec(text) ?? [];
  if (!measure || Number.isNaN(Number(value)))
    throw new InvalidArgumentError('Expected a metric and a threshold, such as "optimal>=90".');
  return { measure, [operator === '>=' ? 'atLeast' : 'atMost']: Number(value) };
}

export function parseNumber(text: string): number {
  if (text.trim() === '' || !Number.isFinite(Number(text)))
    throw new InvalidArgumentError('Expected a number.');
  return Number(text);
}
