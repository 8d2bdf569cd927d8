import { describe, expect, it } from 'vitest';
import { filesMatching, filesUnder, formatLocation, read, parseFile, walk } from '../../helpers/source.ts';

const sources = filesUnder('src');

/** Properties that parse text as markup. */
const markup = new Set(['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'dangerouslySetInnerHTML', 'srcdoc']);
/** XML namespaces and schema identifiers, which are never fetched. */
const namespaces =
  /^https?:\/\/(www\.w3\.org\/(2000\/svg|1999\/xhtml|1998\/Math\/MathML)|json-schema\.org\/)/;

describe('the sources', () => {
  it('never parse text as markup', () => {
    const violations: string[] = [];
    for (const path of filesMatching(
      sources,
      new RegExp([...markup, 'document\\s*\\??\\.write'].join('|')),
    )) {
      walk(parseFile(path), (node) => {
        const named = 'name' in node && typeof node.name === 'string' ? node.name : '';
        const key = node.type === 'Literal' && typeof node.value === 'string' ? node.value : '';
        if (markup.has(named) || markup.has(key)) violations.push(formatLocation(path, node));
        if (node.type === 'MemberExpression' && !node.computed) {
          const called = node.property.type === 'Identifier' ? node.property.name : '';
          const object = node.object.type === 'Identifier' ? node.object.name : '';
          if (object === 'document' && called.startsWith('write'))
            violations.push(formatLocation(path, node));
        }
      });
    }
    expect(violations).toEqual([]);
  });

  it('never evaluate text as script', () => {
    const violations: string[] = [];
    for (const path of filesMatching(sources, /\b(eval|Function|setTimeout|setInterval)\b/)) {
      walk(parseFile(path), (node) => {
        if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return;
        const name = node.callee.type === 'Identifier' ? node.callee.name : '';
        const [first] = node.arguments;
        const text = first?.type === 'Literal' && typeof first.value === 'string';
        if (name === 'eval' || name === 'Function' || (/^set(Timeout|Interval)$/.test(name) && text))
          violations.push(formatLocation(path, node));
      });
    }
    expect(violations).toEqual([]);
  });

  it('contain no URL of another origin', () => {
    // The tour links to the studies that it quotes. The page requests none of them.
    const isCitation = (path: string, url: string) =>
      path.endsWith('library/whenAndWhy.ts') && /^https:\/\/(github\.com|arxiv\.org)\//.test(url);
    // The price table finds a provider by matching a trace's server against patterns that begin with the scheme.
    const isLookupKey = (path: string, text: string) => path.endsWith('priceTable.ts') && text === 'https://';
    const violations: string[] = [];
    for (const path of filesMatching(sources, /:\/\/|['"`}]\/\//)) {
      walk(parseFile(path), (node) => {
        const text =
          node.type === 'Literal' && typeof node.value === 'string'
            ? node.value
            : node.type === 'TemplateElement'
              ? node.value.raw
              : '';
        if (
          /^(https?|wss?):\/\/|^\/\/\w/.test(text) &&
          !namespaces.test(text) &&
          !isCitation(path, text) &&
          !isLookupKey(path, text)
        )
          violations.push(`${formatLocation(path, node)} ${text}`);
      });
    }
    expect(violations).toEqual([]);
  });

  it('load nothing from another origin in page and styles', () => {
    const pages = ['index.html', ...filesUnder('src', /\.css$/)];
    const violations = pages.filter((path) =>
      /(src|href)\s*=\s*["']?(https?:)?\/\/|url\(\s*["']?(https?:)?\/\/|@import\s+["'](https?:)?\/\//.test(
        read(path),
      ),
    );
    expect(violations).toEqual([]);
  });

  it('silence no type error and no lint rule without a reason', () => {
    const violations = sources.filter((path) =>
      /@ts-(ignore|nocheck)|(oxlint|eslint)-disable(?!.* -- \S)/.test(read(path)),
    );
    expect(violations).toEqual([]);
  });
});
