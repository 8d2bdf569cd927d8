import { expect, it } from 'vitest';
import type { Study } from '../../src/analysis/studies/study.ts';
import { POINT_DESIGN } from '../../src/findings/points/measurement.ts';
import { packPoint, unpackPoint } from '../../src/findings/points/shipped.ts';
import { partial } from '../helpers/partial.ts';

const study = partial<Study>({ measure: ['time', 'absent', 'sent'] });
const sample = { design: POINT_DESIGN, at: null, outcomes: [1.5, null], means: { sent: 0 } };

it.each([sample, { ...sample, violated: 2 }, { ...sample, cutShort: 1, stoppedAt: 53 }])(
  'a shipped point keeps all of %j',
  (kept) => {
    const stored = JSON.parse(JSON.stringify(packPoint(study, kept)));
    expect(unpackPoint(study, stored)).toEqual({ samples: [kept], progress: 1 });
  },
);
