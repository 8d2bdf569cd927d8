/**
 * Parses a table of real patients and fits a Gaussian naive Bayes model to half of them. A file of 100 patients with
 * two features begins like this. The class is last, and is 0 for a sick patient.
 *
 *     100,2,malignant,benign
 *     17.5,0.12,0
 */
import { log } from '../../../../math/index.ts';
import { atOnce, isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { forEachLine } from '../../../../parsing/lines.ts';
import { CachedParser } from '../../../../parsing/reader.ts';

/** The class labels in the file. */
const SICK = 0;
const HEALTHY = 1;

export interface PatientData {
  features: number;
  classNames: readonly [string, string];
  /**
   * The held-out patients, who arrive in the simulation: a rows × features matrix, and 1 for each sick one.
   */
  rows: Float64Array;
  sick: Uint8Array;
  /** Log-odds of the disease in the training set. */
  priorLogOdds: number;
  /** The fitted model, indexed by class and then by feature. */
  means: readonly [Float64Array, Float64Array];
  variances: readonly [Float64Array, Float64Array];
}

/** The parser yields after about this many numbers, so that a large file does not block the thread. */
const NUMBERS_PER_CHUNK = 4096;

export const givenCases = new CachedParser(parsePatientData);

/** The data has already been parsed and cached in `init`, so this is cheap. */
export const loadPatientData = (values: { cases: string }): PatientData =>
  atOnce(givenCases.read(values.cases, values));

/** Throws a RangeError that names the line, the field and what was expected. */
function* parsePatientData(text: string): Resumable<PatientData> {
  const lines: string[] = [];
  yield* forEachLine(text, /\r?\n/, (line) => {
    if (line.trim() !== '') lines.push(line);
  });
  const { count, features, classNames } = parseHeader(lines[0] ?? '');
  if (lines.length - 1 !== count)
    throw new RangeError(
      `patients: line ${lines.length}: ${lines.length - 1} patients in the file; expected ${count} (is it truncated?)`,
    );
  // Indexed by class. Rows are stored one after another in a flat list.
  const trainingRows: number[][] = [[], []];
  const classCounts = [0, 0];
  const rows: number[] = [];
  const sick: number[] = [];
  for (let i = 1; i < lines.length; i++) {
    if (isPauseDue(i, Math.ceil(NUMBERS_PER_CHUNK / features))) yield;
    const { values, label } = parsePatient(lines[i], i + 1, features);
    // The rows of each class alternate between the training set and the held-out set.
    const isTraining = classCounts[label]++ % 2 === 0;
    const destination = isTraining ? trainingRows[label] : rows;
    for (const value of values) destination.push(value);
    if (!isTraining) sick.push(Number(label === SICK));
  }
  if (classCounts[SICK] < 3 || classCounts[HEALTHY] < 3)
    throw new RangeError(
      `patients: ${classCounts[SICK]} sick and ${classCounts[HEALTHY]} well; expected at least three of each`,
    );
  const sickModel = yield* fitGaussians(trainingRows[SICK], features);
  const healthyModel = yield* fitGaussians(trainingRows[HEALTHY], features);
  return {
    features,
    classNames,
    rows: new Float64Array(rows),
    sick: new Uint8Array(sick),
    priorLogOdds: log(trainingRows[SICK].length / trainingRows[HEALTHY].length),
    means: [sickModel.means, healthyModel.means],
    variances: [sickModel.variances, healthyModel.variances],
  };
}

/** The first line has the numbers of patients and of features, and the names of the two classes. */
function parseHeader(line: string): { count: number; features: number; classNames: [string, string] } {
  const cells = line.split(',').map((cell) => cell.trim());
  if (cells.length !== 4)
    throw new RangeError(
      `patients: line 1: ${cells.length} fields; expected rows, features and two names of classes`,
    );
  return {
    count: parseHeaderCount(cells[0], 'rows', 4),
    features: parseHeaderCount(cells[1], 'features', 1),
    classNames: [cells[2], cells[3]],
  };
}

function parseHeaderCount(cell: string, field: string, min: number): number {
  const value = Number(cell);
  if (cell === '' || !Number.isInteger(value) || value < min)
    throw new RangeError(
      `patients: line 1: ${field}: ${cell || 'nothing'}; expected a whole number from ${min}`,
    );
  return value;
}

/** Every further line has one patient's features, followed by the class. */
function parsePatient(
  line: string,
  lineNumber: number,
  features: number,
): { values: number[]; label: number } {
  const where = `patients: line ${lineNumber}`;
  const fields = line.split(',');
  if (fields.length !== features + 1)
    throw new RangeError(`${where}: ${fields.length} fields; expected ${features} features and a class`);
  const values = fields.map((cell, field) => {
    const value = Number(cell);
    if (cell.trim() === '' || !Number.isFinite(value))
      throw new RangeError(`${where}: field ${field + 1}: ${cell.trim() || 'nothing'}; expected a number`);
    return value;
  });
  const label = values.pop();
  if (label !== SICK && label !== HEALTHY) throw new RangeError(`${where}: class: ${label}; expected 0 or 1`);
  return { values, label };
}

/** The mean and variance of each feature over the training rows of one class. */
function* fitGaussians(
  rows: readonly number[],
  features: number,
): Resumable<{ means: Float64Array; variances: Float64Array }> {
  const count = rows.length / features;
  const [means, variances] = [new Float64Array(features), new Float64Array(features)];
  for (let f = 0; f < features; f++) {
    for (let i = f; i < rows.length; i += features) means[f] += rows[i];
    means[f] /= count;
    for (let i = f; i < rows.length; i += features)
      variances[f] += (rows[i] - means[f]) * (rows[i] - means[f]);
    // The floor keeps a constant feature from causing a division by 0.
    variances[f] = Math.max(1e-12, variances[f] / count);
    yield;
  }
  return { means, variances };
}

/**
 * The naive Bayes log-likelihood ratio of the disease from features `first`, `first + stride`, … of a row.
 */
export function logLikelihoodRatio(
  { rows, features, means, variances }: PatientData,
  row: number,
  first: number,
  stride: number,
): number {
  let sum = 0;
  for (let i = first; i < features; i += stride) {
    const x = rows[row * features + i];
    const sickResidual = x - means[SICK][i];
    const healthyResidual = x - means[HEALTHY][i];
    const sickVariance = variances[SICK][i];
    const healthyVariance = variances[HEALTHY][i];
    // The logarithm of the ratio of two normal densities at x, sick over healthy.
    sum +=
      0.5 *
      (log(healthyVariance / sickVariance) +
        (healthyResidual * healthyResidual) / healthyVariance -
        (sickResidual * sickResidual) / sickVariance);
  }
  return sum;
}
