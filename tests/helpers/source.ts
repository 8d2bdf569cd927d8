import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ESTree } from 'vite';
import { parseSync } from 'vite';

/** The project root. All paths below are relative to it and use `/` as the separator. */
export const root = fileURLToPath(new URL('../..', import.meta.url));

/** The sorted paths of all files under a folder whose names match the pattern. */
export function filesUnder(folder: string, pattern = /\.tsx?$/): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && pattern.test(entry.name))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).split(sep).join('/'))
    .filter((path) => !path.includes('node_modules/') && !path.startsWith('tests/output/'))
    .toSorted();
}

export const read = (path: string): string => readFileSync(join(root, path), 'utf8');

export type Node = ESTree.Node;

/** The files whose text matches. A rule parses only those that could break it. */
export const filesMatching = (paths: readonly string[], pattern: RegExp): string[] =>
  paths.filter((path) => pattern.test(read(path)));

function parse(path: string, text = read(path)): ReturnType<typeof parseSync> {
  const result = parseSync(path, text);
  if (result.errors.length > 0) throw new Error(`${path} does not parse: ${result.errors[0].message}`);
  return result;
}

/** Held weakly, because the worker goes on to other tests, whose garbage collections the trees would slow down. */
const trees = new Map<string, WeakRef<ESTree.Program>>();

/** The cached syntax tree of a file. Throws on a syntax error. */
export function parseFile(path: string): ESTree.Program {
  const program = trees.get(path)?.deref() ?? parse(path).program;
  trees.set(path, new WeakRef(program));
  return program;
}

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof (value as { type?: unknown }).type === 'string';

const nodeLists = new WeakMap<Node, Node[]>();

/** Visits a node and all its descendants, parents first. */
export function walk(node: Node, visit: (node: Node) => void): void {
  // Every style rule walks whole files, so their node lists are cached.
  if (node.type === 'Program') {
    let nodes = nodeLists.get(node);
    if (!nodes) {
      const found: Node[] = [];
      descend(node, (descendant) => found.push(descendant));
      nodeLists.set(node, (nodes = found));
    }
    nodes.forEach(visit);
  } else descend(node, visit);
}

function descend(node: Node, visit: (node: Node) => void): void {
  visit(node);
  for (const value of Object.values(node)) {
    if (isNode(value)) descend(value, visit);
    else if (Array.isArray(value)) for (const item of value) if (isNode(item)) descend(item, visit);
  }
}

/** The location of a node as `path:line`. */
export const formatLocation = (path: string, node: Node): string =>
  `${path}:${read(path).slice(0, node.start).split('\n').length}`;

/** An import, re-export or dynamic import. Relative paths are resolved against the project root. */
export interface Import {
  from: string;
  to: string;
  /** The specifier as written in the source. */
  written: string;
  /** True if the import is erased at compile time. */
  typeOnly: boolean;
  /** True for an `import()`, which loads its file on demand. */
  dynamic: boolean;
}

const importLists = new Map<string, Import[]>();

export function listImports(path: string): Import[] {
  const imports = importLists.get(path) ?? findImports(path);
  importLists.set(path, imports);
  return imports;
}

/** Reads the parser's summary of the module, which costs a fraction of its syntax tree. */
function findImports(path: string): Import[] {
  const found: Import[] = [];
  const add = (written: string, typeOnly: boolean, dynamic = false): void => {
    const bare = written.replace(/\?.*$/, '');
    const to = bare.startsWith('.') ? posix.join(dirname(path), bare) : bare;
    found.push({ from: path, to, written, typeOnly, dynamic });
  };
  const text = read(path);
  const { staticImports, staticExports, dynamicImports } = parse(path, text).module;
  for (const { moduleRequest, entries } of staticImports)
    add(moduleRequest.value, entries.length > 0 && entries.every(({ isType }) => isType));
  for (const { start, entries } of staticExports) {
    const source = entries[0]?.moduleRequest;
    // An imported name that is exported again is listed here too, at its import.
    if (source && text.startsWith('export', start)) add(source.value, text.startsWith('export type', start));
  }
  for (const { moduleRequest } of dynamicImports) {
    const literal = /^['"](.*)['"]$/.exec(text.slice(moduleRequest.start, moduleRequest.end));
    if (literal) add(literal[1], false, true);
  }
  // A worker's file, named in a `new URL`, is loaded as an import is.
  for (const [, written] of text.matchAll(/new URL\(\s*'(\.[^']*\.tsx?)'/g)) add(written, false);
  return found;
}

/**
 * Lists a file's uses of the given globals, such as `window`. Properties and local declarations do not count.
 */
export function findGlobalUses(path: string, names: ReadonlySet<string>): string[] {
  const declared = new Set<string>();
  const uses: { name: string; node: Node }[] = [];
  const skip = new Set<Node>();
  walk(parseFile(path), (node) => {
    if (node.type === 'TSPropertySignature' && !node.computed) skip.add(node.key);
    if (node.type.startsWith('TS')) return;
    if (node.type === 'MemberExpression' && !node.computed) skip.add(node.property);
    if (node.type === 'Property' && !node.computed) {
      // The shorthand `{ name }` is a use in an expression and a declaration in a pattern.
      if (!node.shorthand) skip.add(node.key);
    }
    if ((node.type === 'PropertyDefinition' || node.type === 'MethodDefinition') && !node.computed)
      skip.add(node.key);
    if (node.type === 'VariableDeclarator') for (const name of listBoundNames(node.id)) declared.add(name);
    if ('params' in node && Array.isArray(node.params))
      for (const parameter of node.params)
        if (isNode(parameter)) for (const name of listBoundNames(parameter)) declared.add(name);
    if (
      node.type === 'ImportSpecifier' ||
      node.type === 'ImportDefaultSpecifier' ||
      node.type === 'ImportNamespaceSpecifier'
    )
      declared.add(node.local.name);
    if (node.type === 'FunctionDeclaration' && node.id) declared.add(node.id.name);
    if (node.type === 'Identifier' && names.has(node.name)) uses.push({ name: node.name, node });
  });
  return uses
    .filter(({ name, node }) => !skip.has(node) && !declared.has(name))
    .map(({ name, node }) => `${formatLocation(path, node)} uses ${name}`);
}

/** The names that a pattern binds. */
function listBoundNames(pattern: Node): string[] {
  switch (pattern.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((property) =>
        listBoundNames(property.type === 'RestElement' ? property.argument : property.value),
      );
    case 'ArrayPattern':
      return pattern.elements.flatMap((element) => (element ? listBoundNames(element) : []));
    case 'AssignmentPattern':
      return listBoundNames(pattern.left);
    case 'RestElement':
      return listBoundNames(pattern.argument);
    default:
      return [];
  }
}
