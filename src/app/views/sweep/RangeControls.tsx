import type { ReactNode } from 'react';
import type { NumberParam } from '../../../engine/contract/params.ts';
import type { ScenarioParameter, SweepRange } from '../../../findings/points/sweepRange.ts';
import { Slider } from '../../common/controls/Slider.tsx';

const MAX_STEPS = 12;

interface RangeControlsProps {
  parameter: ScenarioParameter<NumberParam>;
  range: SweepRange;
  onChange(range: SweepRange): void;
}

/** Chooses the values that a parameter is swept over. */
export function RangeControls({ parameter: { param }, range, onChange }: RangeControlsProps): ReactNode {
  const canBeLog = range.from > 0 && range.to > 0;
  return (
    <div className="sweep-range" role="group" aria-label={`Range of ${param.label}`}>
      <Slider
        {...param}
        label="From"
        value={range.from}
        commitOnRelease
        onChange={(from) => onChange({ ...range, from })}
      />
      <Slider
        {...param}
        label="To"
        value={range.to}
        commitOnRelease
        onChange={(to) => onChange({ ...range, to })}
      />
      <Slider
        label="Points"
        integer
        min={2}
        max={MAX_STEPS}
        value={range.steps}
        commitOnRelease
        onChange={(steps) => onChange({ ...range, steps })}
      />
      <label>
        <input
          type="checkbox"
          checked={range.log && canBeLog}
          disabled={!canBeLog}
          onChange={(event) => onChange({ ...range, log: event.target.checked })}
        />{' '}
        Logarithmic spacing
      </label>
    </div>
  );
}
