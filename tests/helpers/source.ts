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

const trees = new Map<string, ESTree.Program>();

/** The cached syntax tree of a file. Throws on a syntax error. */
export function parseFile(path: string): ESTree.Program {
  const known = trees.get(path);
  if (known) return known;
  const { program, errors } = parseSync(path, read(path));
  if (errors.length > 0) throw new Error(`${path} does not parse: ${errors[0].message}`);
  trees.set(path, program);
  return program;
}

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof (value as { type?: unknown }).type === 'string';

const nodeLists = new Map<Node, Node[]>();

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
}

const importLists = new Map<string, Import[]>();

export function listImports(path: string): Import[] {
  const imports = importLists.get(path) ?? findImports(path);
  importLists.set(path, imports);
  return imports;
}

function findImports(path: string): Import[] {
  const found: Import[] = [];
  const add = (written: string, typeOnly: boolean): void => {
    const bare = written.replace(/\?.*$/, '');
    const to = bare.startsWith('.') ? posix.join(dirname(path), bare) : bare;
    found.push({ from: path, to, written, typeOnly });
  };
  walk(parseFile(path), (node) => {
    if (node.type === 'ImportDeclaration') {
      const specifiers = node.specifiers;
      const hasOnlyTypes =
        specifiers.length > 0 &&
        specifiers.every(
          (specifier) => specifier.type === 'ImportSpecifier' && specifier.importKind === 'type',
        );
      add(node.source.value, node.importKind === 'type' || hasOnlyTypes);
    }
    if (node.type === 'ExportAllDeclaration') add(node.source.value, node.exportKind === 'type');
    else if (node.type === 'ExportNamedDeclaration' && node.source)
      add(node.source.value, node.exportKind === 'type');
    else if (node.type === 'ImportExpression' && node.source.type === 'Literal')
      add(String(node.source.value), false);
    else if (
      node.type === 'NewExpression' &&
      node.callee.type === 'Identifier' &&
      node.callee.name === 'URL'
    ) {
      // new URL('./layout.worker.ts', import.meta.url) loads a file as an import does.
      const [first] = node.arguments;
      if (first?.type === 'Literal' && typeof first.value === 'string' && /^\..*\.tsx?$/.test(first.value))
        add(first.value, false);
    }
  });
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
