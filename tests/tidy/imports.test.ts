import { describe, expect, it } from 'vitest';
import { filesUnder, listImports } from '../helpers/source.ts';

const data = ['programs', 'questions', 'examples', 'documents', 'lessons', 'traces'];
const analysis = ['statistics', 'studies', 'advisor'];
const core = ['engine', 'sandbox', 'checks', 'input', 'conformance', ...analysis, ...data];

/** The folders that each layer may import from, lowest layer first. `typesOnly` allows types but no code. */
const layers: Record<string, { may: string[]; typesOnly?: string[] }> = {
  engine: { may: [] },
  input: { may: ['engine'] },
  programs: { may: ['engine/contract'] },
  sandbox: { may: ['engine/contract', 'engine/modules', 'programs'] },
  conformance: { may: ['engine'] },
  statistics: { may: ['engine/math'] },
  studies: { may: ['engine', 'input', 'statistics'] },
  checks: { may: ['engine', 'input', 'programs', 'studies'] },
  questions: { may: ['engine/contract', 'studies/sweep'], typesOnly: ['engine', 'studies'] },
  advisor: { may: ['engine', 'statistics', 'studies', 'questions'] },
  examples: { may: [], typesOnly: ['engine', 'documents/document'] },
  traces: { may: ['engine', 'input', 'statistics'], typesOnly: ['documents/document'] },
  documents: { may: ['engine', 'programs', 'input', 'questions', 'examples', ...analysis] },
  lessons: { may: ['engine', 'programs', 'input', 'questions', 'examples', 'documents', ...analysis] },
  gallery: { may: ['questions', 'examples', 'documents', 'lessons'] },
  evidence: { may: core },
  worker: { may: core },
  // The page knows the engine by its descriptions and types; the simulation itself runs in workers.
  store: {
    may: [...data, ...analysis, 'gallery', 'input', 'worker', 'engine/contract'],
    typesOnly: ['engine'],
  },
  view: {
    may: [...data, 'store', 'statistics', 'studies/sweep', 'studies/scaling', 'engine/contract'],
    typesOnly: ['engine', ...analysis, 'worker'],
  },
  ui: {
    may: [
      ...data,
      'gallery',
      'input',
      'store',
      'view',
      'statistics',
      'studies/sweep',
      'studies/scaling',
      'engine/contract',
    ],
    typesOnly: ['engine', ...analysis, 'worker'],
  },
  offline: { may: ['worker/start'] },
  server: { may: ['input', 'traces'] },
  package: { may: [...core, 'store'] },
  cli: { may: [...core, 'store', 'package', 'server', 'evidence'] },
  tools: { may: [...core, 'store', 'worker', 'package', 'server', 'evidence', 'cli'] },
};

/** The engine uses no package, React stays in `ui`, and Node's modules stay out of browser code. */
function mayUsePackage(layer: string, name: string): boolean {
  if (layer === 'engine') return false;
  if (name.startsWith('node:')) return ['server', 'package', 'cli', 'tools', 'evidence'].includes(layer);
  return layer === 'ui' || !/^react(-dom)?($|\/)/.test(name);
}

/** The folders that each engine folder may import from. Modules use the contract and never the kernel. */
const moduleBase = ['contract', 'math', 'parsing'];
const sublayers: Record<string, string[]> = {
  contract: [],
  math: ['contract'],
  parsing: ['contract'],
  kernel: ['contract', 'math'],
  session: ['contract', 'math', 'kernel'],
  'modules/tasks': moduleBase,
  'modules/actions': moduleBase,
  'modules/topologies': moduleBase,
  'modules/networks': moduleBase,
  'modules/protocols': [...moduleBase, 'modules/actions'],
  'modules/environments': [...moduleBase, 'modules/actions', 'modules/tasks'],
  'modules/architectures': [...moduleBase, 'modules/actions', 'modules/tasks', 'modules/remedies'],
  'modules/learners': [...moduleBase, 'modules/actions'],
  'modules/populations': moduleBase,
  'modules/faults': moduleBase,
  'modules/remedies': moduleBase,
  'modules/metrics': moduleBase,
};

const layerOf = (path: string): string => path.split('/')[1];
const inside = (path: string, folders: readonly string[]): boolean =>
  folders.some((folder) => path.startsWith(`src/${folder}/`) || path === `src/${folder}.ts`);

const sources = filesUnder('src');

describe('imports', () => {
  it('finds the source files', () => {
    expect(sources).toContain('src/engine/math/chance.ts');
  });

  it('every folder of src is a layer with rules', () => {
    const folders = new Set(sources.filter((path) => path.split('/').length > 2).map(layerOf));
    expect([...folders].filter((folder) => !(folder in layers))).toEqual([]);
  });

  it('a layer may run code only from the layers before it', () => {
    const order = Object.keys(layers);
    const upwards = Object.entries(layers).flatMap(([layer, { may }], rank) =>
      may
        .filter((folder) => order.indexOf(folder.split('/')[0]) >= rank)
        .map((folder) => `${layer} > ${folder}`),
    );
    expect(upwards).toEqual([]);
  });

  it.each(Object.entries(layers))('%s imports only what it may', (layer, { may, typesOnly = [] }) => {
    const wrong = sources
      .filter((path) => path.startsWith(`src/${layer}/`))
      .flatMap(listImports)
      .filter(({ to, typeOnly }) => {
        if (!to.startsWith('src/')) return !mayUsePackage(layer, to);
        return !inside(to, [layer, ...may]) && !(typeOnly && inside(to, typesOnly));
      })
      .map(({ from, written }) => `${from} imports ${written}`);
    expect(wrong).toEqual([]);
  });

  it('every engine folder except scenario has import rules', () => {
    const folders = sources.flatMap((path) => /^src\/engine\/((?:modules\/)?\w+)\//.exec(path)?.[1] ?? []);
    expect([...new Set(folders)].filter((folder) => !(folder in sublayers))).toEqual(['scenario']);
  });

  it.each(Object.entries(sublayers))(
    '%s of the engine imports only from sublayers below',
    (sublayer, may) => {
      const below = [sublayer, ...may].map((one) => `src/engine/${one}/`);
      const wrong = sources
        .filter((path) => path.startsWith(`src/engine/${sublayer}/`))
        .flatMap(listImports)
        .filter(({ to }) => !below.some((folder) => to.startsWith(folder)))
        .map(({ from, written }) => `${from} imports ${written}`);
      expect(wrong).toEqual([]);
    },
  );

  it('main.tsx is the only file directly in src, and nothing imports it', () => {
    expect(sources.filter((path) => path.split('/').length === 2)).toEqual(['src/main.tsx']);
    expect(sources.flatMap(listImports).filter(({ to }) => to === 'src/main.tsx')).toEqual([]);
  });

  it('the view imports no module of the engine', () => {
    const families = ['protocols', 'learners', 'architectures', 'environments', 'faults', 'remedies'];
    const wrong = sources
      .filter((path) => path.startsWith('src/view/'))
      .flatMap(listImports)
      .filter(({ to }) => families.some((family) => to.startsWith(`src/engine/modules/${family}/`)));
    expect(wrong).toEqual([]);
  });

  it('the view draws without React', () => {
    expect(sources.filter((path) => path.startsWith('src/view/') && path.endsWith('.tsx'))).toEqual([]);
  });

  it('the sources import nothing from the tests', () => {
    const wrong = sources
      .flatMap(listImports)
      .filter(({ to }) => to.startsWith('tests/') || to.startsWith('../'));
    expect(wrong).toEqual([]);
  });

  it('relative imports include the file extension', () => {
    const wrong = sources
      .flatMap(listImports)
      .filter(({ to, written }) => written.startsWith('.') && !/\.(tsx?|mjs|json|css|svg)$/.test(to))
      .map(({ from, written }) => `${from} imports ${written}`);
    expect(wrong).toEqual([]);
  });
});
