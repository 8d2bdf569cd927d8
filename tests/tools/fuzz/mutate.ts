import type { Random } from './random.ts';

/** Strings that often break parsers. */
const TRICKY_STRINGS = [
  ...['', ' ', '\n', '\u0000', '\uFEFF', '\uD800', '🦆', 'null', '__proto__', 'constructor', 'toString'],
  ...[
    '0',
    '-1',
    '1e999',
    '0.1',
    '-0',
    'NaN',
    '999999999999999999999',
    '%',
    '%00',
    '&',
    '=',
    '#',
    '?',
    ',',
    ';',
  ],
  ...['"', "'", '\\', '{', '}', '[', ']', ':', '<script>', '../', '\t', '\r\n'],
];
const TRICKY_VALUES: readonly unknown[] = [
  ...[null, true, 0, -1, 1.5, 1e9, 1e308, Number.MAX_SAFE_INTEGER + 2, '', 'x'.repeat(300), 'constructor'],
  ...[[], {}, [null], { id: 'x' }, { id: { id: 1 } }, [[1, 2], [3]], { __proto__: null, length: 3 }],
];

/** Applies one to four random edits: deleting, repeating or copying a substring, or inserting tricky text. */
export function mutateText(text: string, random: Random): string {
  let result = text;
  for (let remaining = 1 + random.below(4); remaining > 0; remaining--) {
    const start = random.below(result.length + 1);
    const end = Math.min(result.length, start + 1 + random.below(random.chance(0.2) ? result.length : 12));
    const piece = result.slice(start, end);
    const destination = random.below(result.length + 1);
    result = random.pick([
      () => result.slice(0, start) + result.slice(end),
      () => result.slice(0, end) + piece.repeat(1 + random.below(5)) + result.slice(end),
      () => result.slice(0, destination) + piece + result.slice(destination),
      () => result.slice(0, start) + random.pick(TRICKY_STRINGS) + result.slice(end),
      () =>
        result.slice(0, start) +
        random.pick(TRICKY_STRINGS).repeat(random.below(random.chance(0.02) ? 40_000 : 40)) +
        result.slice(start),
    ])();
  }
  return result;
}

/** Copies JSON with one or two fields deleted, duplicated, or replaced by a tricky value or another field. */
export function mutateJson(json: unknown, random: Random): unknown {
  const copy = structuredClone(json);
  for (let remaining = 1 + random.below(2); remaining > 0; remaining--) {
    const fields: [Record<string, unknown>, string][] = [];
    const visit = (node: unknown): void => {
      if (typeof node !== 'object' || node === null) return;
      for (const key of Object.keys(node)) {
        fields.push([node as Record<string, unknown>, key]);
        visit((node as Record<string, unknown>)[key]);
      }
    };
    visit(copy);
    if (fields.length === 0) return random.pick(TRICKY_VALUES);
    const [node, key] = random.pick(fields);
    const [otherNode, otherKey] = random.pick(fields);
    random.pick([
      // JSON arrays cannot have holes.
      () => (Array.isArray(node) ? node.splice(Number(key), 1) : delete node[key]),
      () => (node[key] = structuredClone(random.pick(TRICKY_VALUES))),
      () => (node[key] = structuredClone(random.pick(TRICKY_VALUES))),
      () => (node[key] = structuredClone(otherNode[otherKey])),
      () => {
        const names = Array.isArray(node) ? ['0', '1'] : [otherKey, 'nobody', 'constructor', '1'];
        node[random.pick(names)] = structuredClone(node[key]);
      },
    ])();
  }
  return copy;
}
