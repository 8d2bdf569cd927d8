import type { Pausing } from '../../engine/contract/pausing.ts';
import { planning } from './plan.ts';
import { running } from './running.ts';
import { Slices } from './slices.ts';
import type { Plan, Row, Run, Study } from './study.ts';

/** What a study asks of a thread, wherever that runs. Studies are told apart by a number that the asker chooses. */
export interface Runner {
  open(id: number, study: Study): Promise<void>;
  /** Checks it for about so long. Answers its plan, or null if it has to go on; rejects with words that name the field. */
  plan(id: number, milliseconds: number): Promise<Plan | null>;
  /** Works through runs for about so long. Answers the rows that are ready, in their order; a run in hand is gone on with at the next call. */
  work(id: number, runs: readonly Run[], milliseconds: number): Promise<Row[]>;
  /** The study is over, or given up: what was in hand is let go. */
  close(id: number): Promise<void>;
}

interface Open {
  study: Study;
  planning: Pausing<Plan>;
  inHand: { run: number; work: Pausing<Row> } | null;
}

/** A thread's whole work. It answers slice by slice, however long a run is. */
export class Thread implements Runner {
  private readonly studies = new Map<number, Open>();
  private readonly slices = new Slices();
  private readonly agentsAtMost: number;

  constructor(agentsAtMost = Infinity) {
    this.agentsAtMost = agentsAtMost;
  }

  async open(id: number, study: Study): Promise<void> {
    this.studies.set(id, { study, planning: planning(study, this.agentsAtMost), inHand: null });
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
      const work = open.inHand?.run === run.run ? open.inHand.work : running(open.study, run, slices.isLate);
      open.inHand = null;
      const row = slices.goOn(work);
      if (row) rows.push(row);
      else open.inHand = { run: run.run, work };
      if (!row || slices.isLate()) break;
    }
    return rows;
  }

  async close(id: number): Promise<void> {
    this.studies.delete(id);
  }

  private opened(id: number): Open {
    const open = this.studies.get(id);
    if (!open) throw new RangeError(`study ${id} is not open`);
    return open;
  }
}
