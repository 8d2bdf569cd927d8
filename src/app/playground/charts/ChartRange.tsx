import type { ReactNode } from 'react';
import { parseTypedNumber } from '../../common/store/typedNumber.ts';
import type { ChartRange as Range } from '../../../content/schema/document.ts';
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { labelWithUnit } from '../../common/format.ts';
import { DraftInput } from '../../common/controls/DraftInput.tsx';
import { useController, usePlayground } from '../context.ts';

/** The limits that the user has set for a chart, and a function that replaces them. */
export function useChartRange(chart: string): [Range, (range?: Range) => void] {
  const controller = useController();
  const { [chart]: range = {}, ...others } = usePlayground('document').view.ranges ?? {};
  return [range, (next) => controller.setView({ ranges: next ? { ...others, [chart]: next } : others })];
}

function parseRange(text: string): [number, number] {
  const limits = text.split('to').map((part) => parseTypedNumber(part));
  if (limits.length === 2 && limits.every(Number.isFinite) && limits[0] < limits[1])
    return [limits[0], limits[1]];
  throw new RangeError(`Y-range: "${text}"; expected two ascending numbers, such as "-100 to 0".`);
}

/** Sets the y-range by keyboard. Dragging over the chart does the same. */
export function ChartRange({ metric }: { metric: MetricInfo }): ReactNode {
  const [range, setRange] = useChartRange(metric.id);
  return (
    <div>
      {labelWithUnit('Y-range', metric.unit)} <span className="muted">or drag over the chart to zoom</span>
      <DraftInput
        name="Y-range"
        className="input control-wide"
        placeholder="Automatic, or such as 0 to 50"
        text={typeof range.y === 'object' ? range.y.join(' to ') : ''}
        onCommit={(text) => setRange({ ...range, y: text.trim() ? parseRange(text) : undefined })}
      />
    </div>
  );
}
