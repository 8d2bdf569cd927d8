import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { ROWS_PER_YIELD, type Samples } from './generators.ts';
import { MAX_CELLS, MAX_COLUMNS } from './readTable.ts';

/** Samples whose categorical columns have been replaced by 0/1 indicators. */
export interface EncodedSamples extends Samples {
  isIndicator: boolean[];
}

/**
 * One-hot encodes the categorical columns. The encoding is fitted on the training rows only, so a category
 * that occurs only in the test set gets no column and is encoded as all zeros.
 */
export function* encodeOneHot(samples: Samples, trainingRows: Int32Array): Resumable<EncodedSamples> {
  const { rows, features, x, categories } = samples;
  if (!categories?.some(Boolean)) return { ...samples, isIndicator: samples.columns.map(() => false) };
  const { columns, isIndicator, outputs } = yield* fitEncoding(samples, trainingRows);
  const width = columns.length;
  if (width > MAX_COLUMNS || rows * width > MAX_CELLS)
    throw new RangeError(
      `environment.table: ${rows} rows of ${width} features after one-hot encoding; expected at most ${MAX_COLUMNS} features and ${MAX_CELLS} numbers`,
    );
  const encoded = new Float64Array(rows * width);
  for (let row = 0; row < rows; row++) {
    for (let f = 0; f < features; f++) {
      const value = x[row * features + f];
      const output = outputs[f];
      if (typeof output === 'number') encoded[row * width + output] = value;
      else if (output[value] >= 0) encoded[row * width + output[value]] = 1;
    }
    if (isPauseDue(row, ROWS_PER_YIELD)) yield;
  }
  return { ...samples, features: width, x: encoded, columns, isIndicator };
}

interface Encoding {
  /** Per output column: its name, and whether it is a 0/1 indicator of a category. */
  columns: string[];
  isIndicator: boolean[];
  /** Per input column: its output column if it is numeric, or else that of each category (-1 if unseen). */
  outputs: (number | number[])[];
}

function* fitEncoding(samples: Samples, trainingRows: Int32Array): Resumable<Encoding> {
  const { features, x, categories } = samples;
  const encoding: Encoding = { columns: [], isIndicator: [], outputs: [] };
  const addColumn = (label: string, kind: 'number' | 'indicator'): number => {
    encoding.columns.push(label);
    encoding.isIndicator.push(kind === 'indicator');
    return encoding.columns.length - 1;
  };
  for (const [f, name] of samples.columns.entries()) {
    const categoryNames = categories?.[f];
    if (!categoryNames) {
      encoding.outputs.push(addColumn(name, 'number'));
      continue;
    }
    const isSeen = new Uint8Array(categoryNames.length);
    for (let i = 0; i < trainingRows.length; i++) {
      isSeen[x[trainingRows[i] * features + f]] = 1;
      if (isPauseDue(i, 64 * ROWS_PER_YIELD)) yield;
    }
    encoding.outputs.push(
      categoryNames.map((category, code) =>
        isSeen[code] ? addColumn(`${name} = ${category}`, 'indicator') : -1,
      ),
    );
  }
  return encoding;
}
