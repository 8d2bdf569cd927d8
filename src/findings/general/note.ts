/** The small line under a scenario's general headline: what the loser survives, or why a line has its slope. */
import { greatest } from 'd3';
import { asClause } from '../../analysis/studies/sweep/format.ts';
import { say, type Wording } from '../../content/examples/finding.ts';
import { guaranteeOf, promisesLess } from '../../document/guarantee.ts';
import { readFacts } from './readFacts.ts';
import { explainCurve, type SimulatedCurve } from '../curves/reading.ts';
import type { ScalingSetup } from '../points/setup.ts';
import type { Design } from './facts.ts';
import { wordGeneral } from './headline.ts';
import { asSentence, nameDesign } from './names.ts';
import { measureMove } from './trend.ts';

export interface GeneralNote {
  /** Empty unless the winner promises less than the loser. */
  guarantee: Wording;
  /** It explains one slope, and not the gap. Empty if the runs support none. */
  cause: Wording;
}

export function wordNote(setup: ScalingSetup, curves: readonly SimulatedCurve[]): GeneralNote {
  const { catalog } = setup;
  const ordered = curves.toSorted((a, b) => a.variant.index - b.variant.index);
  const facts = readFacts(setup, ordered);
  const curveOf = (design: Design): SimulatedCurve => ordered[facts.designs.indexOf(design)];
  const { compared, contest } = wordGeneral(facts);

  function wordGuarantee(winner: Design, loser: Design): Wording {
    const [weaker, stronger] = [winner, loser].map((design) => curveOf(design).variant.scenario);
    return promisesLess(catalog, weaker, [stronger])
      ? asSentence(say`${nameDesign(loser)} also survives ${guaranteeOf(catalog, stronger)}.`)
      : [];
  }
  function wordCause(design: Design): Wording {
    // The name of a breakdown's part means little without its chart, so Why? gives that.
    const { found } = explainCurve(setup, curveOf(design), curves);
    if (found?.kind !== 'mechanism') return [];
    const slope = `${found.mechanism.text}.`;
    return curves.length > 1 ? say`For ${nameDesign(design)}, ${asClause(slope)}` : say`${slope}`;
  }
  const hasWinner = contest?.kind === 'lead' && !facts.rules.isNeutral;
  const mover = greatest(compared, (design) => measureMove(design, facts.rules));
  return {
    guarantee: hasWinner ? wordGuarantee(contest.winner, contest.loser) : [],
    cause: mover ? wordCause(mover) : [],
  };
}

/** The whole small line. `change` is what the visitor's changes did, and takes the place of the cause. */
export function joinNote(note?: GeneralNote, change?: Wording): Wording {
  const { guarantee = [], cause = [] } = note ?? {};
  const rest = change ?? cause;
  return say`${guarantee}${guarantee.length > 0 && rest.length > 0 && ' '}${rest}`;
}
