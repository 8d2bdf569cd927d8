import type { ReactNode } from 'react';
import type { ScalingSettings } from '../../../content/schema/document.ts';
import { type Presentation, presentationsOf } from '../../../analysis/studies/scaling/presentation.ts';
import { MenuSelect } from '../../common/MenuItems.tsx';
import type { SweepRange } from '../../../findings/points/sweepRange.ts';
import { useChangeSettings } from './ScalingControls.tsx';
import { type Axes, presentationFor } from '../../../findings/points/axis.ts';

const presentationLabels: Record<Presentation, string> = {
  value: 'Value',
  'speed-up': 'Speed-up',
  efficiency: 'Efficiency',
  'per-agent': 'Per agent',
};
const axesOptions = [
  { value: 'linear', label: 'Linear' },
  { value: 'log-x', label: 'Log x' },
  { value: 'log-y', label: 'Log y' },
  { value: 'log-log', label: 'Log-log' },
] as const;

interface PresentationControlsProps {
  settings: ScalingSettings;
  measure: { kind: string; axes?: Axes };
  range?: SweepRange;
}

/** Rows of the View menu that change how the curves are drawn. */
export function PresentationControls({ settings, measure, range }: PresentationControlsProps): ReactNode {
  const change = useChangeSettings();
  const { show, axes } = presentationFor(settings, measure, range);
  const options = presentationsOf(measure.kind).map((value) => ({ value, label: presentationLabels[value] }));
  return (
    <>
      {options.length > 1 && (!range || range.path === 'agents') && (
        <MenuSelect
          label="Show"
          keywords="speed-up, efficiency, per agent"
          value={show}
          options={options}
          onChange={(next) => change({ show: next })}
        />
      )}
      <MenuSelect
        label="Axes"
        keywords="logarithmic, log scale"
        value={axes}
        options={axesOptions}
        onChange={(next) => change({ axes: next })}
      />
    </>
  );
}
