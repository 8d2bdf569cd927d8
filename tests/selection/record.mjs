/** What the runs of `npm test` in this checkout have found. Files are named by their paths from the project's root. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/**
 * @typedef {object} RunRecord
 * @property {Record<string, number>} seconds The time that each test file last took.
 * @property {Record<string, 'quick' | 'all'>} failures The files and steps that failed, and in which kind of run.
 */

/** @param {string} file @returns {RunRecord} */
export const readRecord = (file) =>
  existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { seconds: {}, failures: {} };

/** @param {string} file @param {RunRecord} record */
export const writeRecord = (file, record) => writeFileSync(file, `${JSON.stringify(record, null, 2)}\n`);

/**
 * A quick run leaves out cases, so it cannot clear a failure of a full one.
 * @param {RunRecord} record @param {string} name A file or a step. @param {boolean} hasPassed @param {'quick' | 'all'} kind
 */
export function noteOutcome({ failures }, name, hasPassed, kind) {
  if (failures[name] === 'all' && kind === 'quick') return;
  if (hasPassed) delete failures[name];
  else failures[name] = kind;
}
