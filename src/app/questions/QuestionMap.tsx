import type { ReactNode } from 'react';
import { type Comparison, compareDesigns } from '../../analysis/studies/sweep/comparison.ts';
import { describeMap } from '../../analysis/studies/sweep/summary.ts';
import { isCustom, withPreset } from '../../content/questions/setting.ts';
import { interactiveStudy } from '../../content/questions/study.ts';
import { Picker } from '../common/controls/Picker.tsx';
import { SweepMap } from '../views/sweep/SweepMap.tsx';
import { SweepStatus } from '../views/sweep/SweepStatus.tsx';
import { type Measuring, useMeasurements } from '../views/sweep/useMeasurements.ts';
import { captionOf } from './caption.ts';
import { useQuestion } from './context.ts';

/** No row is selected while the row parameter has a value that is not one of its presets. */
const NO_ROW = -1;

/**
 * A question's Map tab: a grid with the axis values as columns, and a row for each preset of one parameter. The other
 * rows are measured after the current one.
 */
export function QuestionMap({ measuring: currentRow }: { measuring: Measuring }): ReactNode {
  const [state, model] = useQuestion();
  const { question, setting, catalog, mapRows: rowParameterIndex } = state;
  const rowParameter = question.parameters[rowParameterIndex];
  const { id, label, options } = rowParameter;
  const rowSettings = options.map(({ value }) => withPreset(setting, rowParameter, value));
  const selectedRow = isCustom(setting, rowParameter)
    ? NO_ROW
    : options.findIndex(({ value }) => value === setting.values[id]);
  const allRows = useMeasurements(
    rowSettings.map((one) => interactiveStudy(question, one, catalog)),
    currentRow.progress === 1,
  );
  const comparisons: Comparison[] = allRows.results.map(({ samples }) => compareDesigns(question, samples));
  const parameterOptions = question.parameters.map((parameter, index) => ({
    value: index,
    label: parameter.label,
  }));
  const isAboutOneDesign = question.headline === 'threshold' || question.headline === 'optimum';
  // The progress is that of the whole map, which is not finished before the current curve is.
  const status =
    currentRow.progress < 1 ? { ...currentRow, progress: Math.min(0.99, allRows.progress) } : allRows;
  return (
    <>
      <SweepMap
        rowLabel={label}
        rows={comparisons.map((comparison, row) => ({ label: options[row].label, comparison }))}
        selected={{ row: selectedRow, at: setting.at }}
        initialDesign={isAboutOneDesign ? setting.design : undefined}
        caption={captionOf({ ...state, setting: rowSettings[0] }, id)}
        actions={
          parameterOptions.length > 1 && (
            <Picker
              inline
              label="Rows"
              value={rowParameterIndex}
              options={parameterOptions}
              onChange={(index) => model.update({ mapRows: index })}
            />
          )
        }
        onSelect={({ row, at, design = setting.design }) => model.select({ ...rowSettings[row], at, design })}
      />
      <SweepStatus measuring={status}>{describeMap(comparisons)} Select a cell for its values.</SweepStatus>
    </>
  );
}
