import { describe, expect, it } from 'vitest';
import { filesUnder, formatLocation, parseFile, walk } from '../../helpers/source.ts';

const tests = filesUnder('tests', /\.(test|spec)\.tsx?$/);
const asserting = /^(expect|assert|expectTypeOf)$|^check|^expect|^assert|^verify/;

describe('the tests', () => {
  it('use no only, skip or todo (skipIf with a reason in the title is allowed)', () => {
    const violations: string[] = [];
    for (const path of tests) {
      walk(parseFile(path), (node) => {
        if (node.type !== 'MemberExpression' || node.object.type !== 'Identifier') return;
        const name = node.property.type === 'Identifier' ? node.property.name : '';
        if (/^(it|test|describe)$/.test(node.object.name) && /^(only|skip|todo|fixme|fails)$/.test(name))
          violations.push(formatLocation(path, node));
      });
    }
    expect(violations).toEqual([]);
  });

  it('have an assertion in every file', () => {
    const violations = tests.filter((path) => {
      let found = false;
      walk(parseFile(path), (node) => {
        if (node.type === 'CallExpression' && node.callee.type === 'Identifier')
          found ||= asserting.test(node.callee.name);
      });
      return !found;
    });
    expect(violations).toEqual([]);
  });

  it('never assert on a literal', () => {
    const violations: string[] = [];
    for (const path of tests) {
      walk(parseFile(path), (node) => {
        if (node.type !== 'CallExpression' || node.callee.type !== 'Identifier') return;
        const [first] = node.arguments;
        if (node.callee.name === 'expect' && first?.type === 'Literal')
          violations.push(formatLocation(path, node));
      });
    }
    expect(violations).toEqual([]);
  });
});
