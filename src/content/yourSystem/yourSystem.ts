import { plainScenario } from '../../engine/contract/demo.ts';
import type { PlaygroundDocument } from '../schema/document.ts';
import { starts, toEnvironment } from './starts.ts';

/** The document that Your system opens with. It is not an example, because the visitor replaces all of it. */
export const yourSystem: PlaygroundDocument = {
  scenario: {
    ...plainScenario,
    title: 'Your system',
    agents: starts[0].agents,
    environment: toEnvironment(starts[0].process),
  },
  commands: [],
  pinned: [],
  view: {
    main: 'environment',
    description: 'Each agent takes a task through these steps. Type your own over our guesses.',
    controls: ['agents'],
  },
  display: { mainFigure: 'environment.throughput' },
};
