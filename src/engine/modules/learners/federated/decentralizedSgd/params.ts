import { number, type ValuesOf } from '../../../../contract/params.ts';
import { compressionParams, localPrivacyParams, stragglerParams, trainingParams } from '../shared/params.ts';

// There is always one gradient step per round.
const { localSteps: _unused, ...sgdParams } = trainingParams;

export const params = {
  ...sgdParams,
  ...stragglerParams,
  ...compressionParams,
  mixing: number({
    label: 'Consensus step size γ',
    help: 'How far CHOCO-SGD moves towards the neighbours’ compressed models. Too large a step diverges.',
    default: 0.3,
    min: 0.001,
    max: 1,
    scale: 'log',
    live: true,
    when: { key: 'compression', is: ['top-k', 'qsgd'] },
  }),
  ...localPrivacyParams,
};

export type Values = ValuesOf<typeof params>;
