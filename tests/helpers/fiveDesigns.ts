import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { withRunIds } from '../../src/document/links/migrations/runIds.ts';
import { examples } from '../../src/content/examples/index.ts';

const [{ document }] = examples.filter(({ id }) => id === 'team-designs');
const { scenario, pinned } = document;

const withDesign = (label: string) => ({
  linked: true,
  commands: [],
  label,
  scenario: { ...scenario, architecture: { ...scenario.architecture, id: label.toLowerCase() } },
});

/** The example as links of release 0.4 hold it: five designs in the table of runs. */
export const fiveDesigns: PlaygroundDocument = withRunIds({
  ...document,
  design: undefined,
  label: 'Centralized',
  pinned: [...pinned, ...['Independent', 'Decentralized', 'Hybrid'].map(withDesign)],
  view: {
    main: 'compare',
    compared: 'rows',
    charts: ['environment.allRight', 'architecture.failedByOverlooked', 'environment.tokens'],
    start: 300,
    pace: 40,
    duration: 2400,
    window: 0,
  },
});
