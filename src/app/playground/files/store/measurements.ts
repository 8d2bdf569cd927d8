/** Reads a file of the user's own measurements, such as throughput by number of threads, into the Scaling tab. */
import { readFileText } from '../../../../input/decode.ts';
import {
  looksLikeMeasurements,
  type Measurements,
  readMeasurements,
} from '../../../../input/measurements/read.ts';
import { MAX_MEASUREMENT_BYTES } from '../../../../input/measurements/table.ts';
import { withContext } from '../../../../input/report.ts';
import { describeAmbiguity } from '../../scaling/store/readingLabels.ts';
import { showError } from '../../../common/store/errors.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import type { ImportRequest } from '../../store/state.ts';

export async function readMeasurementFile(file: File): Promise<Measurements> {
  const text = await readFileText(file, MAX_MEASUREMENT_BYTES);
  return withContext(file.name, () => readMeasurements(text));
}

/** Shows a table of sizes and values in the Scaling view. Both the result and a refusal offer to read it as another kind. */
export async function openMeasurements(controller: PlaygroundController, file: File): Promise<void> {
  const request: ImportRequest = { file, options: {}, tableKind: 'measurements' };
  const run = (): void => controller.store.setState({ importRequest: request });
  const read = await readMeasurementFile(file).catch((error: unknown) =>
    showError(error, { label: 'Import options', run }),
  );
  if (!read) return;
  const { table, reading, ambiguities, warnings } = read;
  const { scaling, measured } = controller.state.document.view;
  const isShownAlone = measured?.alone ?? true;
  controller.setView({
    main: 'scaling',
    scaling: { ...scaling, show: undefined, axes: undefined },
    measured: { name: file.name, ...table, ...reading, alone: isShownAlone },
  });
  // The run is hidden while the data stands alone.
  if (isShownAlone) controller.clock.pause();
  const lines = [...ambiguities.map(describeAmbiguity), ...warnings];
  controller.store.setState({
    report: { title: `Opened ${file.name}.`, lines, request },
  });
}

/** Whether a dropped file holds measurements: by its header, or any table while the Scaling view is open. */
export async function isMeasurementFile({ state }: PlaygroundController, file: File): Promise<boolean> {
  if (!/\.(?:csv|tsv|txt|dat|md|log|out|jsonl?)$/i.test(file.name) || file.size > MAX_MEASUREMENT_BYTES)
    return false;
  if (state.document.view.main === 'scaling' && /\.[ct]sv$/i.test(file.name)) return true;
  return readFileText(file, MAX_MEASUREMENT_BYTES).then(looksLikeMeasurements, () => false);
}
