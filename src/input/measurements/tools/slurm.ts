/**
 * Reads the run times of cluster jobs from the output of Slurm's `sacct`. A job has an id such as "12", and its
 * steps have ids such as "12.0" and "12.batch".
 */
import { describeFailures, recordsOf, tableOfRecords } from '../../tables/cells.ts';
import type { Tool } from './tool.ts';

/** Where a job ran says nothing about its size, and would separate repeats. */
const PLACEMENT = /^(?:JobID|JobIDRaw|State|ExitCode|NodeList|Account|User|Max\w+Node|Max\w+Task)$/;

/** `sacct`, plain or parsable. A job's steps repeat its time, and a job that did not complete has none. */
export const slurm: Tool = {
  readTable(table) {
    const name = ['Elapsed', 'ElapsedRaw'].find((one) => table.names.includes(one));
    const id = ['JobID', 'JobIDRaw'].find((one) => table.names.includes(one));
    if (!name || !id) return null;
    const records = recordsOf(table).map((record) => ({ ...record, id: record.fields.get(id) ?? '' }));
    const wholeJobs = records.filter((record) => !record.id.includes('.'));
    // One job can also run a numbered step for each size.
    const jobs = wholeJobs.length > 1 ? wholeJobs : records.filter((record) => /\.\d+$/.test(record.id));
    const failed = jobs.filter(({ fields }) => !(fields.get('State') ?? 'COMPLETED').startsWith('COMPLETED'));
    const completed = jobs
      .filter((job) => !failed.includes(job))
      .map(({ line, fields }) => ({
        line,
        fields: new Map([...fields].filter(([key]) => !PLACEMENT.test(key))),
      }));
    return {
      ...tableOfRecords(completed),
      units: new Map([[name, 's']]),
      value: { name, kind: 'time' },
      warnings: describeFailures(
        failed.map((job) => `${job.id} ${job.fields.get('State')}`),
        'jobs',
      ),
    };
  },
};
