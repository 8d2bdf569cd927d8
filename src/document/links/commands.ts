import type { Command } from '../../engine/contract/command.ts';
import { CLOSED_BY } from '../../engine/contract/lasting.ts';
import type { JsonObject } from '../../engine/contract/values.ts';
import {
  type FieldRule,
  invalidField,
  listOf,
  nonNegative,
  oneOf,
  optionalList,
  requireObject,
  shortText,
  wholeNumber,
} from './fields.ts';
import { parseValue } from './valueText.ts';

const MAX_COMMANDS = 1_000_000;

/** The shape of a command. Whether it applies to a scenario is checked by the engine. */
const rules: Record<keyof Command, FieldRule> = {
  time: nonNegative,
  do: {
    accepts: (value) => typeof value === 'string' && /^[a-z-]+$/i.test(value),
    expected: 'a command name such as crash or set',
  },
  agent: wholeNumber,
  target: shortText,
  aliases: listOf(shortText, 'a list of names'),
  role: oneOf(['leader']),
  since: nonNegative,
  ends: oneOf(Object.keys(CLOSED_BY)),
  action: shortText,
  from: wholeNumber,
  to: wholeNumber,
  message: wholeNumber,
  until: nonNegative,
  cell: wholeNumber,
  cells: listOf(wholeNumber, 'a list of whole numbers'),
  path: shortText,
  value: {
    accepts: (value) => typeof value !== 'object' || Array.isArray(value),
    expected: 'a number, text, true, false or a table',
  },
  groups: listOf(wholeNumber, 'a list of whole numbers'),
  share: nonNegative,
};

function readCommand(json: unknown, path: string): Command {
  const fields = requireObject(json, path);
  for (const [key, rule] of Object.entries(rules)) {
    // Only `time` and `do` are required.
    if (fields[key] === undefined && key !== 'time' && key !== 'do') continue;
    if (!rule.accepts(fields[key])) throw invalidField(`${path}.${key}`, fields[key], rule.expected);
  }
  return json as Command;
}

/** Reads a JSON list of commands. Throws a RangeError that names the invalid field. */
export function readCommands(json: unknown, path: string): Command[] {
  return optionalList(json, path, MAX_COMMANDS).map((command, i) => readCommand(command, `${path}.${i}`));
}

/** Reads a command as it appears in a question link: `crash_agent_3_at_12.5`. Null if the text is none. */
export function parseCommand(text: string): Command | null {
  const [name, ...tokens] = text.split('_');
  if (tokens.length % 2 !== 0) return null;
  const fields: JsonObject = { do: name };
  for (let i = 0; i < tokens.length; i += 2) {
    const key = tokens[i] === 'at' ? 'time' : tokens[i];
    if (!Object.hasOwn(rules, key) || Object.hasOwn(fields, key)) return null;
    const token = tokens[i + 1];
    // Typed links may use number forms that JSON lacks, such as ".5".
    const isNumeric = name !== 'set' && token.trim() !== '' && Number.isFinite(Number(token));
    fields[key] = isNumeric ? Number(token) : parseValue(token);
  }
  try {
    return readCommand(fields, 'command');
  } catch {
    return null;
  }
}
