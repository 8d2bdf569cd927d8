import { expect, it } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import { filesUnder, formatLocation, type Node, parseFile, walk } from '../../helpers/source.ts';

/** Topologies and networks are left out, because layouts and probability distributions share their names. */
const families = Object.entries(catalog)
  .filter(([family]) => family !== 'topology' && family !== 'network')
  .map(([, modules]) => modules);

/** Lists of commands, which share their names with faults, and a generated list. */
const exceptions = ['src/app/playground/playback/schedule/store/items.ts', 'src/worker/moduleLoaders.ts'];

function wordOf(node: Node | null): unknown {
  if (node?.type === 'Property') return node.key.type === 'Identifier' ? node.key.name : wordOf(node.key);
  return node?.type === 'Literal' ? node.value : undefined;
}

/** Whether a node is an array of ids of one family, or a table whose keys are. Two keys can match by chance. */
function listsModules(node: Node): boolean {
  const isTable = node.type === 'ObjectExpression' && node.properties.length > 2;
  const isList = node.type === 'ArrayExpression' && node.elements.length > 1;
  const words = isTable ? node.properties.map(wordOf) : isList ? node.elements.map(wordOf) : null;
  return words !== null && families.some((modules) => words.every((word) => modules.has(String(word))));
}

// Content and scripts choose modules by id. Code that must work with every module reads its `profile`.
const folders = [
  'engine',
  'analysis',
  'worker',
  'app',
  'extras/traces/worker',
  'extras/traces/page',
  'extras/evidence/page',
  'extras/yourSystem/page',
];

it.each(folders)('%s has no list of module ids', (folder) => {
  const paths = filesUnder(`src/${folder}`).filter((path) => !exceptions.includes(path));
  expect(paths.length).toBeGreaterThan(0);
  const lists: string[] = [];
  for (const path of paths)
    walk(parseFile(path), (node) => {
      if (listsModules(node)) lists.push(formatLocation(path, node));
    });
  expect(lists).toEqual([]);
});
