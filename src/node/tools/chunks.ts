/** Which modules the page's build keeps together, where they compress or cache better than in automatic chunks. */
import type { Rolldown } from 'vite';
import { WHOLE_COPY } from './lateWording.ts';

/** Matches a module whose path contains one of these parts. */
const anyOf =
  (...parts: (string | string[])[]) =>
  (id: string): boolean =>
    !id.endsWith(WHOLE_COPY) && parts.flat().some((part) => id.replaceAll('\\', '/').includes(part));

/** TypeScript files in a folder of `src`. */
const sources = (folder: string, ...names: string[]): string[] =>
  names.map((name) => `src/${folder}/${name}.ts`);

/** A group also takes its modules' imports, unless one of higher priority has them. */
export const chunkGroups: Rolldown.CodeSplittingGroup[] = [
  { name: 'boot', test: anyOf(sources('app/shell', 'boot'), 'vite/preload-helper'), priority: 4 },
  // The shell, which every section needs.
  { name: 'index', tags: ['$initial'], test: (id) => !id.includes('worker/offline/'), priority: 3 },
  // Small helpers of the start page.
  {
    name: 'helpers',
    test: anyOf(
      [
        'idb-keyval',
        'd3-array/',
        'd3-format',
        'icons/undo-2.',
        'icons/pencil.',
        'icons/play.',
        'icons/sliders-horizontal.',
      ],
      sources('app', 'help/WithTerms', 'evidence/Caveat', 'session/searchableRun'),
      sources('app/playground', 'code/store/editors', 'workspace/ViewTabs'),
      sources('app/views', 'export/draw/figure', 'network/draw/selection'),
      sources('app/common', 'format', 'useAsync', 'usePageTitle', 'download', 'delay', 'store/storedRecords'),
      sources('app/common/controls', 'Slider', 'DraftInput', 'ParameterControl'),
      sources('content/documents', 'document', 'fragment', 'longTexts', 'pacing', 'savedFile'),
      sources('content/examples', 'teamSettings'),
      sources('engine/contract', 'scenario', 'command', 'profile', 'graph', 'demo', 'description', 'pixels'),
    ),
    priority: 2,
  },
  // The basics of every figure.
  {
    name: 'drawing',
    test: anyOf(
      ['d3-color/', 'd3-interpolate/', 'd3-path/'],
      sources('app', 'common/store/quantity', 'views/timeline/activities', 'views/network/draw/glyphs'),
      sources('app/views/drawing', 'useLatest', 'usePalette', 'usePlotSize', 'FigureFrame', 'PlotTooltip'),
      sources('app/views/drawing/draw', 'canvasSurface', 'labels', 'shapes'),
    ),
    priority: 1,
  },
  // The examples, and the code that edits them.
  {
    name: 'documents',
    test: anyOf(
      sources('content', 'examples/index', 'documents/exampleLink'),
      sources(
        'app/playground',
        'context',
        'charts/chartGoals',
        'charts/store/chartMetric',
        'playback/useReplay',
      ),
      sources('app/playground', 'controls/store/tryAction', 'run/store/customWorkflow'),
      sources('app/playground', 'files/store/editing', 'charts/ChartList', 'drawing/TargetPicture'),
      sources('app/playground/store', 'state', 'editorClient', 'programCatalog'),
      sources('app/playground/store/document', 'differences', 'markers', 'presentation', 'revise'),
    ),
  },
  // The axes and lines of charts, which load after the first picture.
  { name: 'scales', test: anyOf('d3-scale/', 'd3-shape/') },
  // The Playground's live figures.
  {
    name: 'result',
    test: anyOf(sources('app/playground/result/store', 'figure', 'snapshot', 'snapshotFeed')),
    includeDependenciesRecursively: false,
  },
  // Confidence intervals, with the t distribution and the functions that it needs.
  { name: 'interval', test: anyOf(sources('analysis/statistics', 'interval')) },
  // The price table is larger than the rest of the Traces page, and stays cached when that changes.
  { name: 'prices', test: anyOf('genai-prices') },
];
