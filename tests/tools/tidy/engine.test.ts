import { describe, expect, it } from 'vitest';
import {
  filesMatching,
  filesUnder,
  findGlobalUses,
  formatLocation,
  parseFile,
  walk,
} from '../../helpers/source.ts';

const engine = filesUnder('src/engine');

/** The members of Math that give the same bits in every JavaScript engine. */
const exactMathMembers = new Set([
  ...['abs', 'ceil', 'clz32', 'floor', 'fround', 'imul', 'max', 'min', 'round', 'sign', 'sqrt', 'trunc'],
  ...['E', 'LN2', 'LN10', 'LOG2E', 'LOG10E', 'PI', 'SQRT1_2', 'SQRT2'],
]);

/** Globals that would make a run depend on the clock, randomness, the locale, the network or the page. */
const forbiddenGlobals = new Set([
  ...['Date', 'performance', 'Intl', 'crypto', 'console', 'fetch', 'XMLHttpRequest', 'WebSocket'],
  ...['window', 'document', 'navigator', 'location', 'localStorage', 'indexedDB', 'globalThis', 'self'],
  ...['process', 'setTimeout', 'setInterval', 'queueMicrotask', 'requestAnimationFrame', 'WeakRef'],
]);

const localeMethods = new Set(['localeCompare', 'toLocaleString', 'toLocaleUpperCase', 'toLocaleLowerCase']);

const anyOf = (words: Iterable<string>): RegExp => new RegExp(`\\b(${[...words].join('|')})\\b`);

describe('the engine', () => {
  it('uses only the exact members of Math', () => {
    const violations: string[] = [];
    for (const path of filesMatching(
      engine,
      new RegExp(`Math(?!\\.(${[...exactMathMembers].join('|')})\\b)`),
    )) {
      walk(parseFile(path), (node) => {
        if (
          node.type === 'MemberExpression' &&
          node.object.type === 'Identifier' &&
          node.object.name === 'Math'
        ) {
          const name = !node.computed && node.property.type === 'Identifier' ? node.property.name : '[…]';
          if (!exactMathMembers.has(name)) violations.push(`${formatLocation(path, node)} uses Math.${name}`);
        }
        if (
          node.type === 'VariableDeclarator' &&
          node.init?.type === 'Identifier' &&
          node.init.name === 'Math'
        )
          violations.push(`${formatLocation(path, node)} aliases or destructures Math`);
      });
    }
    expect(violations).toEqual([]);
  });

  it('does not use **, which JavaScript engines round differently', () => {
    const violations: string[] = [];
    for (const path of filesMatching(engine, /(?<!\/)\*\*/)) {
      walk(parseFile(path), (node) => {
        // Powers of integer literals, such as 2 ** 32, are exact.
        if (node.type === 'BinaryExpression' && node.operator === '**') {
          const exact = [node.left, node.right].every(
            (side) => side.type === 'Literal' && Number.isInteger(side.value),
          );
          if (!exact) violations.push(formatLocation(path, node));
        }
        if (node.type === 'AssignmentExpression' && node.operator === '**=')
          violations.push(formatLocation(path, node));
      });
    }
    expect(violations).toEqual([]);
  });

  it('uses no clock, DOM, network or locale global', () => {
    const suspects = filesMatching(engine, anyOf(forbiddenGlobals));
    expect(suspects.flatMap((path) => findGlobalUses(path, forbiddenGlobals))).toEqual([]);
  });

  it('compares and prints text without a locale', () => {
    const violations: string[] = [];
    for (const path of filesMatching(engine, anyOf(localeMethods))) {
      walk(parseFile(path), (node) => {
        if (node.type === 'MemberExpression' && !node.computed && localeMethods.has(nameOf(node.property)))
          violations.push(formatLocation(path, node));
      });
    }
    expect(violations).toEqual([]);
  });

  it('is synchronous', () => {
    const violations: string[] = [];
    for (const path of filesMatching(engine, anyOf(['async', 'await']))) {
      walk(parseFile(path), (node) => {
        if (node.type === 'AwaitExpression' || ('async' in node && node.async))
          violations.push(formatLocation(path, node));
      });
    }
    expect(violations).toEqual([]);
  });
});

function nameOf(node: { type: string; name?: unknown }): string {
  return typeof node.name === 'string' ? node.name : '';
}
