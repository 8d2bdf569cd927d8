import { describe, expect, it } from 'vitest';
import { filesUnder, importsOf } from '../helpers/source.ts';

/**
 * The rooms of the house and the doors between them: which folders a file of a room may import from. `typesOnly` doors
 * let types through and no code. Packages are `react`, `d3` and so on.
 */
const rooms: Record<string, { may: string[]; typesOnly?: string[]; packages: string[] }> = {
  engine: { may: [], packages: [] },
  questions: { may: [], typesOnly: ['engine'], packages: [] },
  logs: { may: ['engine'], packages: [] },
  lab: { may: ['engine', 'questions'], packages: [] },
  worker: { may: ['engine', 'lab', 'logs'], packages: ['comlink'] },
  // The page knows the engine by its descriptions and types: what it needs of code stands in the contract.
  store: {
    may: ['questions', 'engine/contract'],
    typesOnly: ['lab', 'worker'],
    packages: ['zustand', 'idb-keyval'],
  },
  view: { may: ['questions', 'store', 'engine/contract'], packages: ['d3'] },
  ui: {
    may: ['store', 'view', 'questions', 'engine/contract'],
    typesOnly: ['lab', 'worker'],
    packages: ['react', 'react-dom', 'd3', 'zustand', 'lucide-react'],
  },
  offline: { may: ['worker/start'], packages: [] },
  package: { may: ['engine', 'lab', 'questions', 'store'], packages: ['node:', 'comlink', 'd3-dsv'] },
  cli: {
    may: ['engine', 'lab', 'questions', 'store', 'logs', 'package'],
    packages: ['node:', 'commander', 'cli-progress'],
  },
};

/** The floors of the engine, and those that each may import from. Parts know the contract and never the kernel that runs them. */
const part = ['contract', 'mathematics', 'reading'];
const floors: Record<string, string[]> = {
  contract: [],
  mathematics: ['contract'],
  reading: ['contract'],
  kernel: ['contract', 'mathematics'],
  tasks: part,
  topologies: part,
  networks: part,
  protocols: part,
  environments: [...part, 'tasks'],
  architectures: [...part, 'tasks', 'remedies'],
  learners: part,
  populations: part,
  faults: part,
  remedies: part,
  metrics: part,
};

const roomOf = (path: string): string => path.split('/')[1];
const inside = (path: string, folders: readonly string[]): boolean =>
  folders.some((folder) => path.startsWith(`src/${folder}/`) || path === `src/${folder}.ts`);
const fromPackage = (name: string, packages: readonly string[]): boolean =>
  packages.some((own) => name === own || name.startsWith(own.endsWith(':') ? own : `${own}/`));

const sources = filesUnder('src');

describe('imports', () => {
  it('finds the sources it is to judge', () => {
    expect(sources).toContain('src/engine/mathematics/chance.ts');
  });

  it('every folder of src is a room with rules', () => {
    const folders = new Set(sources.filter((path) => path.split('/').length > 2).map(roomOf));
    expect([...folders].filter((folder) => !(folder in rooms))).toEqual([]);
  });

  it.each(Object.entries(rooms))('%s imports only what it may', (room, { may, typesOnly = [], packages }) => {
    const wrong = sources
      .filter((path) => path.startsWith(`src/${room}/`))
      .flatMap(importsOf)
      .filter(({ to, typeOnly }) => {
        if (!to.startsWith('src/')) return !fromPackage(to, packages);
        return !inside(to, [room, ...may]) && !(typeOnly && inside(to, typesOnly));
      })
      .map(({ from, written }) => `${from} imports ${written}`);
    expect(wrong).toEqual([]);
  });

  it('every folder of the engine is a floor with rules, but for those above the catalog', () => {
    const folders = sources.flatMap((path) => /^src\/engine\/(\w+)\//.exec(path)?.[1] ?? []);
    expect([...new Set(folders)].filter((folder) => !(folder in floors))).toEqual(['scenario']);
  });

  it.each(Object.entries(floors))('%s of the engine imports only from floors below', (floor, may) => {
    const below = [floor, ...may].map((one) => `src/engine/${one}/`);
    const wrong = sources
      .filter((path) => path.startsWith(`src/engine/${floor}/`))
      .flatMap(importsOf)
      .filter(({ to }) => !below.some((folder) => to.startsWith(folder)))
      .map(({ from, written }) => `${from} imports ${written}`);
    expect(wrong).toEqual([]);
  });

  it('only first.ts and main.tsx stand in src itself', () => {
    const loose = sources.filter((path) => path.split('/').length === 2);
    expect(loose.toSorted()).toEqual(['src/first.ts', 'src/main.tsx']);
  });

  it('nobody imports main.tsx, which knows every layer, but first.ts, which begins it', () => {
    const begun = sources
      .flatMap(importsOf)
      .filter(({ to }) => ['src/first.ts', 'src/main.tsx'].includes(to));
    expect(begun.map(({ from }) => from).filter((from) => from !== 'src/first.ts')).toEqual([]);
  });

  it('the view knows frames and graphs of the engine, and never a family of it', () => {
    const families = ['protocols', 'learners', 'architectures', 'environments', 'faults', 'remedies'];
    const wrong = sources
      .filter((path) => path.startsWith('src/view/'))
      .flatMap(importsOf)
      .filter(({ to }) => families.some((family) => to.startsWith(`src/engine/${family}/`)));
    expect(wrong).toEqual([]);
  });

  it('the view draws without React', () => {
    expect(sources.filter((path) => path.startsWith('src/view/') && path.endsWith('.tsx'))).toEqual([]);
  });

  it('the sources import nothing from the tests', () => {
    const wrong = sources
      .flatMap(importsOf)
      .filter(({ to }) => to.startsWith('tests/') || to.startsWith('../'));
    expect(wrong).toEqual([]);
  });

  it('relative imports name their file with its ending', () => {
    const wrong = sources
      .flatMap(importsOf)
      .filter(({ to, written }) => written.startsWith('.') && !/\.(tsx?|json|css|svg)$/.test(to))
      .map(({ from, written }) => `${from} imports ${written}`);
    expect(wrong).toEqual([]);
  });
});
