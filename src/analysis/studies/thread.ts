import type { Resumable } from '../../engine/contract/resumable.ts';
import { planResumable } from './plan.ts';
import { executeRun } from './executeRun.ts';
import { Slices } from './slices.ts';
import type { Plan, Row, Run, Study } from './study.ts';

/** The interface of a study thread. The caller chooses the study ids. */
export interface Runner {
  open(id: number, study: Study): Promise<void>;
  /**
   * Plans for about `milliseconds`. Returns the plan, or null if it needs another call. Rejects if the study
   * is invalid.
   */
  plan(id: number, milliseconds: number): Promise<Plan | null>;
  /**
   * Works for about `milliseconds` and returns the finished rows in order. The next call resumes an
   * unfinished run.
   */
  work(id: number, runs: readonly Run[], milliseconds: number): Promise<Row[]>;
  /** Frees a finished or cancelled study. */
  close(id: number): Promise<void>;
}

interface OpenStudy {
  study: Study;
  planning: Resumable<Plan>;
  unfinished: { run: number; work: Resumable<Row>; row?: Row | null } | null;
}

/** Executes studies in time slices, so that it stays responsive during long runs. */
export class Thread implements Runner {
  private readonly studies = new Map<number, OpenStudy>();
  private readonly slices = new Slices();
  private readonly maxAgents: number;
  private readonly maxBytes: number;

  /** The limits are those of one run. */
  constructor(maxAgents = Infinity, maxBytes = Infinity) {
    this.maxAgents = maxAgents;
    this.maxBytes = maxBytes;
  }

  async open(id: number, study: Study): Promise<void> {
    this.studies.set(id, {
      study,
      planning: planResumable(study, this.maxAgents, this.maxBytes),
      unfinished: null,
    });
  }

  async plan(id: number, milliseconds: number): Promise<Plan | null> {
    this.slices.begin(milliseconds);
    return this.slices.goOn(this.opened(id).planning);
  }

  async work(id: number, runs: readonly Run[], milliseconds: number): Promise<Row[]> {
    const open = this.opened(id);
    const { slices } = this;
    slices.begin(milliseconds);
    const rows: Row[] = [];
    for (const run of runs) {
      const resumed = open.unfinished?.run === run.run ? open.unfinished : null;
      const work = resumed?.work ?? executeRun(open.study, run, slices.isLate);
      open.unfinished = null;
      const row = resumed?.row ?? slices.goOn(work);
      if (row) rows.push(row);
      else open.unfinished = { run: run.run, work };
      if (!row || slices.isOver()) break;
    }
    return rows;
  }

  /** Continues the unfinished run, if there is one. The next call of `work` takes it from there. */
  async workAhead(id: number, milliseconds: number): Promise<void> {
    const open = this.opened(id);
    const { unfinished } = open;
    if (!unfinished) return;
    // A run that throws is forgotten, so that `work` repeats it and reports the error.
    open.unfinished = null;
    this.slices.begin(milliseconds);
    open.unfinished = { ...unfinished, row: unfinished.row ?? this.slices.goOn(unfinished.work) };
  }

  async close(id: number): Promise<void> {
    this.studies.delete(id);
  }

  private opened(id: number): OpenStudy {
    const open = this.studies.get(id);
    if (!open) throw new RangeError(`study ${id} is not open`);
    return open;
  }
}
