/**
 * Reads the input files of Extra-P, a performance modelling tool. A region is a part of the measured program, and a
 * point is one combination of parameter values.
 */
import { isObject, type JsonObject } from '../../../engine/contract/values.ts';
import { type CellRecord, type CellTable, tableOfRecords } from '../../tables/cells.ts';
import { objectsIn } from '../../tables/json.ts';
import type { Tool } from './tool.ts';

/** The repeats of one metric in one region at one point. */
interface Measurement {
  line: number;
  point: [parameter: string, value: unknown][];
  region: unknown;
  metric: unknown;
  values: unknown;
}

/** One row for each region, point and repeat, and one column for each metric. */
function tableOfMeasurements(measurements: readonly Measurement[]): CellTable {
  const rows = new Map<string, { line: number; fields: CellRecord }>();
  const repeats = new Map<string, number>();
  for (const { line, point, region = '', metric = 'value', values } of measurements)
    for (const value of [values].flat()) {
      const place = JSON.stringify([region, point]);
      // The nth repeat of every metric at this place shares one row.
      const repeat = (repeats.get(`${place}${metric}`) ?? 0) + 1;
      repeats.set(`${place}${metric}`, repeat);
      const settings = point.map(([name, setting]): [string, string] => [
        `parameter_${name}`,
        String(setting),
      ]);
      const row = rows.get(`${place}${repeat}`) ?? {
        line,
        fields: new Map([...settings, ['region', String(region)]]),
      };
      row.fields.set(String(metric), String(value));
      rows.set(`${place}${repeat}`, row);
    }
  return tableOfRecords([...rows.values()]);
}

/**
 * In the text format, PARAMETER names the parameters, POINTS lists their values, and each REGION or METRIC line is
 * followed by one DATA line of repeats per point:
 *
 *     PARAMETER p
 *     POINTS 2 4
 *     REGION main
 *     DATA 8.1 8.3
 *     DATA 4.2 4.4
 */
function readTextFormat(lines: readonly string[]): Measurement[] {
  const parameters: string[] = [];
  // One value per parameter for the first point, then for the second, and so on.
  const coordinates: string[] = [];
  const measurements: Measurement[] = [];
  const section: { region?: string; metric?: string } = {};
  let pointIndex = 0;
  // Checks that the section had a DATA line for each point, if it had any, and starts the count again.
  const closeSection = (line: number): void => {
    const expected = coordinates.length / parameters.length;
    if (pointIndex > 0 && pointIndex !== expected)
      throw new RangeError(
        `line ${line}: ${pointIndex} DATA lines end here; expected ${expected}, one for each point`,
      );
    pointIndex = 0;
  };
  for (const [i, text] of lines.entries()) {
    const [keyword, ...words] = text.trim().split(/\s+/);
    if (keyword === 'PARAMETER') parameters.push(...words);
    if (keyword === 'POINTS') coordinates.push(...words.join(' ').split(/[() ]/).filter(Boolean));
    if (keyword === 'REGION' || keyword === 'METRIC') {
      closeSection(i);
      section[keyword === 'REGION' ? 'region' : 'metric'] = words.join(' ');
    }
    if (keyword !== 'DATA') continue;
    const point = parameters.map((name, j): [string, string] => [
      name,
      coordinates[pointIndex * parameters.length + j],
    ]);
    measurements.push({
      line: i + 1,
      point,
      region: section.region,
      metric: section.metric,
      values: words,
    });
    pointIndex += 1;
  }
  closeSection(measurements.at(-1)?.line ?? 0);
  return measurements;
}

/** In the JSON format, the measurements are nested by region and then by metric. */
function readJsonFormat(parameters: readonly string[], byRegion: JsonObject): Measurement[] {
  const measurements: Measurement[] = [];
  for (const [region, byMetric] of Object.entries(byRegion))
    for (const [metric, entries] of Object.entries(isObject(byMetric) ? byMetric : {}))
      for (const [i, entry] of objectsIn(entries).entries()) {
        const coordinates = [entry.point].flat();
        const point: Measurement['point'] = parameters.map((name, j) => [name, coordinates[j]]);
        measurements.push({ line: i + 1, point, region, metric, values: entry.values });
      }
  return measurements;
}

/** In JSON Lines, each object is one measurement. */
const readJsonLinesFormat = (json: unknown): Measurement[] =>
  objectsIn(json).flatMap(({ params, callpath: region, metric, value: values }, i) =>
    isObject(params) && values !== undefined
      ? { line: i + 1, point: Object.entries(params), region, metric, values }
      : [],
  );

export const extraP: Tool = {
  readText(lines) {
    const hasKeyword = (keyword: string): boolean => lines.some((line) => line.startsWith(keyword));
    return ['PARAMETER', 'POINTS', 'DATA'].every(hasKeyword)
      ? tableOfMeasurements(readTextFormat(lines))
      : null;
  },

  readJson(json) {
    if (isObject(json) && Array.isArray(json.parameters) && isObject(json.measurements))
      return tableOfMeasurements(readJsonFormat(json.parameters.map(String), json.measurements));
    const measurements = readJsonLinesFormat(json);
    return measurements.length > 0 ? tableOfMeasurements(measurements) : null;
  },
};
