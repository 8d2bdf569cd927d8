import type { MeasuredData } from '../../../../content/schema/document.ts';
import { readProcess } from '../../../../engine/contract/processSteps.ts';
import { groupsOf } from '../../../../input/measurements/table.ts';
import { showInScaling } from '../../../../app/playground/scaling/store/measurements.ts';
import type { PlaygroundController } from '../../../../app/playground/store/controller.ts';
import type { Report } from '../../../../app/playground/store/state.ts';
import { readMeasuredOutput } from './steps/measuredOutput.ts';
import { type Work, workOf } from './steps/table.ts';

const CURVE_NEEDS: Record<Work, string> = {
  endless: 'it needs tasks per unit of time, for 1 to 1,000 agents. For times to finish, set Work to a batch',
  batch: 'a batch needs times to finish, for 1 to 1,000 agents',
  arrivals: 'with arrivals, the output is the demand',
};

/** A table that does not hold the steps' output is shown alone, with the reason. */
export async function showWithSteps(
  controller: PlaygroundController,
  measured: MeasuredData,
  report: Report,
): Promise<void> {
  const work = workOf(readProcess(controller.state.document.scenario.environment));
  const output = readMeasuredOutput(measured, work);
  if (!output) {
    const reason = `“${measured.y}” is not on the curve of your steps: ${CURVE_NEEDS[work]}.`;
    return showInScaling(
      controller,
      { ...measured, alone: true },
      { ...report, lines: [reason, ...report.lines] },
    );
  }
  const groups = groupsOf(measured, measured);
  const guesses = [
    output.assumedUnit &&
      `“${measured.y}” is read as ${output.assumedUnit}. If that is wrong, correct the field Measured.`,
    groups.length > 1 && `Of ${groups.length} groups, the first is drawn: ${groups[0].name}.`,
  ];
  const lines = [...guesses.flatMap((line) => line || []), ...report.lines];
  await controller.restart((settings) => settings, { view: { measured } });
  controller.store.setState({ report: { ...report, lines } });
}
