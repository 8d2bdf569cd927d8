/** The variations of the hidden picture that the tour and its own lesson share. */
import type { Command } from '../../../engine/contract/command.ts';
import type { Choice } from '../../../engine/contract/scenario.ts';
import { hiddenPictureScenario } from '../../../content/examples/hiddenPictureScenario.ts';

const { faults = [] } = hiddenPictureScenario;

/** The faults of these ids are on from the start. */
export const withFaults = (...ids: string[]) => ({
  faults: faults.map((fault) => ({ ...fault, enabled: ids.includes(fault.id) })),
});

export const liarsAppear: Command = { time: 30, do: 'set', path: 'faults.1.enabled', value: true };
export const firstAgentCrashes = { id: 'crash', who: 'first', law: 'once', atSeconds: 4, lastsSeconds: 0 };

export const serverAndPeers = (fault: Choice) => ({
  changes: { faults: [fault], remedies: [] },
  label: 'Peers',
  pinned: {
    'Central server': {
      own: ['learner', 'topology', 'learner.rate', 'learner.attack'],
      topology: { id: 'star' },
      learner: { id: 'parameter-server', rate: 0.05, localSteps: 1, stepSeconds: 0.75 },
    },
  },
});
