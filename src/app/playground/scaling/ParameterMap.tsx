import { type ReactNode, useState } from 'react';
import { parameterAxis, type SweepRange } from '../../../findings/points/sweepRange.ts';
import type { NumberParam } from '../../../engine/contract/params.ts';
import { deriveSamples, rulesOf } from '../../../findings/curves/reading.ts';
import { scalingStudies } from '../../../findings/points/setup.ts';
import { compareDesigns } from '../../../findings/sweep/comparison.ts';
import { formatTick } from '../../../analysis/studies/sweep/format.ts';
import { describeColumn, describeSeeds } from '../../../findings/sweep/summary.ts';
import type { Sweep } from '../../../analysis/studies/sweep/sweep.ts';
import { useController } from '../context.ts';
import { SweepMap } from '../../views/sweep/SweepMap.tsx';
import { SweepStatus } from '../../views/sweep/SweepStatus.tsx';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { runPoint } from './runPoint.ts';
import type { Scaling } from './useScaling.ts';

interface ParameterMapProps {
  scaling: Scaling;
  /** The range of the second parameter. */
  rows: SweepRange;
  parameter: NumberParam;
}

/** The best design for each pair of values of two parameters. */
export function ParameterMap({ scaling, rows, parameter }: ParameterMapProps): ReactNode {
  const controller = useController();
  const { variants, measure, settings, range, axis } = scaling;
  const rowAxis = parameterAxis(rows, parameter);
  const sweep: Sweep = {
    axis,
    metric: { ...measure, ...rulesOf(scaling) },
    designs: variants.map(({ label, design, colourIndex }) => ({ id: design, label, colour: colourIndex })),
  };
  const rowValues = rowAxis.values.map((value) => ({ [rowAxis.path]: value }));
  const measuring = useMeasurements(
    rowValues.flatMap((row) => scalingStudies(scaling, axis.values, row)),
    scaling.isCurrent,
  );
  // The results are in the order of the studies: row by row, with one for each variant (current or pinned run).
  const comparisons = rowValues.map(({ agents }, index) => {
    const results = measuring.results.slice(index * variants.length, (index + 1) * variants.length);
    return compareDesigns(
      sweep,
      results.flatMap(({ samples }, i) => deriveSamples(scaling, variants[i], samples, agents)),
    );
  });
  // The cell and design that were clicked. If the map no longer has them, it falls back to ones that it has.
  const [picked, setPicked] = useState({ row: 0, at: axis.values[0], design: variants[0].design });
  const row = Math.min(picked.row, rowValues.length - 1);
  const column = comparisons[row].columns.find(({ at }) => at === picked.at) ?? comparisons[row].columns[0];
  const variant = variants.find((one) => one.design === picked.design) ?? variants[0];
  const { design } = variant;
  const selected = { row, at: column.at, design };

  function runSelected(): void {
    // The range stays as it is, although it normally follows the parameter's value.
    const spacing = range.log ? 'log' : 'linear';
    controller.setView({
      scaling: { ...settings, against: axis.path, from: range.from, to: range.to, spacing },
    });
    runPoint(controller, variant, { ...rowValues[row], [axis.path]: column.at });
  }

  return (
    <div className="sweep-results">
      <SweepMap
        rowLabel={rowAxis.label}
        rows={comparisons.map((comparison, index) => ({
          label: formatTick(rowAxis, rowAxis.values[index]),
          comparison,
        }))}
        selected={selected}
        onSelect={(cell) => setPicked({ ...cell, design: cell.design ?? design })}
      />
      <div className="sweep-selection">
        <p>{describeColumn(sweep, column)}</p>
        <button type="button" className="button" onClick={runSelected}>
          Run this point
        </button>
      </div>
      <SweepStatus measuring={measuring}>{describeSeeds(comparisons[row])}</SweepStatus>
    </div>
  );
}
