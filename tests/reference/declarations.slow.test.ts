/**
 * The package's public type declarations. Programs depend on them, so they may only grow. After adding to them,
 * run `npm run generate -- reference`.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseSync } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import { root, walk } from '../helpers/source.ts';

interface Reference {
  file: string;
  name: string;
}

interface DeclarationFile {
  /** Source text and mentioned names of each top-level declaration. */
  declared: Map<string, { text: string; mentions: (string | Reference)[] }>;
  /** Imported and re-exported names. */
  forwarded: Map<string, Reference>;
  exported: string[];
  /** Files whose exports are all re-exported. */
  exportsAllOf: string[];
}

const nameOf = (node: object): string => ('name' in node ? String(node.name) : '');

function parseDeclarations(file: string): DeclarationFile {
  const source = readFileSync(file, 'utf8');
  const resolve = (path: string) => join(dirname(file), path.replace(/\.ts$/, '.d.ts'));
  const parsed: DeclarationFile = {
    declared: new Map(),
    forwarded: new Map(),
    exported: [],
    exportsAllOf: [],
  };
  for (const statement of parseSync(file, source).program.body) {
    if (statement.type === 'ExportAllDeclaration') parsed.exportsAllOf.push(resolve(statement.source.value));
    const from = 'source' in statement ? statement.source?.value : undefined;
    for (const specifier of 'specifiers' in statement ? statement.specifiers : []) {
      const [inner, outer] =
        'exported' in specifier
          ? [specifier.local, specifier.exported]
          : ['imported' in specifier ? specifier.imported : specifier.local, specifier.local];
      if ('exported' in specifier) parsed.exported.push(nameOf(outer));
      if (from?.startsWith('.'))
        parsed.forwarded.set(nameOf(outer), { file: resolve(from), name: nameOf(inner) });
    }
    const node = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    const id =
      node?.type === 'VariableDeclaration' ? node.declarations[0].id : node && 'id' in node && node.id;
    if (!node || !id) continue;
    const mentions: (string | Reference)[] = [];
    walk(node, (inner) => {
      if (inner.type === 'TSTypeReference') mentions.push(nameOf(inner.typeName));
      if (inner.type === 'TSTypeQuery') mentions.push(nameOf(inner.exprName));
      if (inner.type === 'TSInterfaceHeritage') mentions.push(nameOf(inner.expression));
      if (inner.type === 'TSImportType' && inner.qualifier && inner.source.value.startsWith('.'))
        mentions.push({ file: resolve(inner.source.value), name: nameOf(inner.qualifier) });
    });
    const text = source.slice(node.start, node.end).replaceAll(/import\(['"][^'"]*['"]\)\./g, '');
    parsed.declared.set(nameOf(id), { text, mentions });
    if (node !== statement) parsed.exported.push(nameOf(id));
  }
  return parsed;
}

/** The names that an entry point exports and every declaration that they reach, without file paths. */
function publicDeclarations(entry: string): string {
  const files = new Map<string, DeclarationFile>();
  const load = (file: string): DeclarationFile => {
    if (!files.has(file)) files.set(file, parseDeclarations(file));
    return files.get(file) as DeclarationFile;
  };
  const exportsOf = (file: string): Reference[] => [
    ...load(file).exported.map((name) => ({ file, name })),
    ...load(file).exportsAllOf.flatMap(exportsOf),
  ];
  const texts = new Set<string>();
  const visit = ({ file, name }: Reference): void => {
    const target = load(file).forwarded.get(name);
    if (target) return visit(target);
    const declaration = load(file).declared.get(name);
    if (!declaration || texts.has(declaration.text)) return;
    texts.add(declaration.text);
    for (const mention of declaration.mentions)
      visit(typeof mention === 'string' ? { file, name: mention } : mention);
  };
  const exported = exportsOf(entry);
  exported.forEach(visit);
  const names = exported.map(({ name }) => `export ${name}`);
  return `${[...names.sort(), ...[...texts].sort()].join('\n')}\n`;
}

// The compiler uses every core, so it takes many times longer beside other tests.
it('keeps the public declarations', { timeout: 300_000 }, async () => {
  const outDir = mkdtempSync(join(tmpdir(), 'murmuration-types-'));
  onTestFinished(() => rmSync(outDir, { recursive: true }));
  const options = ['-p', 'src/node/tools/types.json', '--outDir', outDir, '--removeComments'];
  execFileSync(process.execPath, ['node_modules/typescript/bin/tsc', ...options], { cwd: root });
  for (const entry of ['index', 'testing'])
    await expect(publicDeclarations(join(outDir, 'node/package', `${entry}.d.ts`))).toMatchFileSnapshot(
      `__snapshots__/${entry}.declarations.txt`,
    );
});
