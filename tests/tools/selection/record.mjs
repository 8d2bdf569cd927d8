/** What the runs of `npm test` in this checkout have found. Files are named by their paths from the project's root. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {'quick' | 'merge' | 'all'} Level */
/** @typedef {{ passed: number, failed: number, skipped: number }} Tally */
/**
 * @typedef {object} RunRecord
 * @property {Record<string, number>} seconds The time that each test file last took.
 * @property {Record<string, Level>} failures The files and steps that failed, and at which level.
 * @property {{ tree: string, passed: Record<string, Tally> }} [fullRun] The files and steps that an unfinished full run has passed.
 */

/** From the least thorough to the most. @type {Level[]} */
const levels = ['quick', 'merge', 'all'];

/** @param {Level[]} some @returns {Level} */
export const highestLevel = (some) => levels.findLast((level) => some.includes(level)) ?? 'quick';

/** @param {string} file @returns {RunRecord} */
export const readRecord = (file) =>
  existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { seconds: {}, failures: {} };

/** Renamed into place, since a run may be stopped at any moment. @param {string} file @param {RunRecord} record */
export function writeRecord(file, record) {
  writeFileSync(`${file}.new`, `${JSON.stringify(record, null, 2)}\n`);
  renameSync(`${file}.new`, file);
}

/**
 * A lower level leaves out cases, so it cannot clear a failure of a higher one.
 * @param {RunRecord} record @param {string} name A file or a step. @param {boolean} hasPassed @param {Level} level
 */
export function noteOutcome({ failures, fullRun }, name, hasPassed, level) {
  if (!hasPassed) delete fullRun?.passed[name];
  if (highestLevel([failures[name], level]) !== level) return;
  if (hasPassed) delete failures[name];
  else failures[name] = level;
}

/** What a full run has passed on this tree so far. @param {RunRecord} record @param {string} tree */
export function resumeFullRun(record, tree) {
  if (record.fullRun?.tree !== tree) record.fullRun = { tree, passed: {} };
  return record.fullRun.passed;
}

const untested = /(^|\/)(\.git|node_modules)$|^(dist|dist-cli|tests\/output)$|\.log$/;

/** A hash of the project's files and of the version of Node.js. It needs no Git. @param {string} root */
export function hashTree(root) {
  const hash = createHash('sha256').update(process.version);
  /** @param {string} folder */
  function add(folder) {
    const entries = readdirSync(join(root, folder), { withFileTypes: true });
    for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = folder + entry.name;
      if (untested.test(path)) continue;
      if (entry.isDirectory()) add(`${path}/`);
      else if (entry.isFile()) hash.update(`${path}\0`).update(readFileSync(join(root, path)));
    }
  }
  add('');
  return hash.digest('hex');
}
