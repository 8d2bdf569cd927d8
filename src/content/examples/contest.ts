/** The usual form of a card's headline: who wins, why, and where that changes. */
import { type DesignResult, type Finding, named, say, type Standing, type Wording } from './finding.ts';

/** A design as a sentence speaks of it. */
export interface Side {
  /** As it stands within a sentence: "the monolith". */
  name: string;
  isPlural?: boolean;
  /** Follows "because" if this design wins. False where the metrics do not bear the cause out. */
  cause?: Wording | string | false;
}

export interface Contest {
  /** In the order of the finding's designs. */
  sides: readonly Side[];
  /** What a winner does, where "wins" would leave open at what. */
  verb?: string;
  /** Opens a sentence about another value of the curve's axis: "With 12 clinicians". */
  onAxis(at: number): string;
  /** Opens a sentence about another value of the answer's `assumption`: "If an opinion takes 15 minutes". */
  onAssumption?(value: number): string;
  /** If both the axis and the assumption can reverse the lead, names the assumption. */
  prefersAssumption?: boolean;
}

const startSentence = ([first, ...rest]: Wording): Wording => [
  { ...first, text: first.text.replace(/^./, (letter) => letter.toUpperCase()) },
  ...rest,
];

const sideOf = ({ designs }: Finding, { sides }: Contest, design: DesignResult): Side =>
  sides[designs.indexOf(design)];

function wordWinner(finding: Finding, contest: Contest, winner: DesignResult): Wording {
  const { name, isPlural } = sideOf(finding, contest, winner);
  return say`${named(winner, name)} ${contest.verb ?? (isPlural ? 'win' : 'wins')}`;
}

/** One sentence on who wins at the present settings, and why. */
export function wordVerdict(finding: Finding, contest: Contest): Wording {
  const { designs, winner, isTie } = finding;
  if (winner) {
    const { cause } = sideOf(finding, contest, winner);
    return startSentence(say`${wordWinner(finding, contest, winner)}${cause && say`, because ${cause}`}.`);
  }
  const [first, second, ...others] = designs
    .filter((design) => !designs.some((other) => other.beats(design)))
    .map((design) => named(design, sideOf(finding, contest, design).name));
  if (!second || others.length > 0) return say`No design is clearly best.`;
  return startSentence(
    say`${first} and ${second} ${isTie ? 'do about equally well' : 'are too close to call'}.`,
  );
}

/** A further sentence, with its leading space, on where another design wins, or else where the lead ends. */
export function wordChange(finding: Finding, contest: Contest): Wording | undefined {
  const { change, turn } = finding;
  const places: [Standing, string][] = [];
  if (change && !(contest.prefersAssumption && turn?.winner))
    places.push([change, contest.onAxis(change.at)]);
  if (turn && contest.onAssumption) places.push([turn, contest.onAssumption(turn.at)]);
  const [standing, opening] =
    places.find(([{ winner }]) => winner) ?? places.findLast(([{ isTie }]) => isTie) ?? places.at(-1) ?? [];
  if (!standing) return undefined;
  const nobody = finding.designs.length > 2 ? 'no design' : 'neither';
  const noLead = `${nobody} ${standing.isTie ? 'leads' : 'clearly leads'}`;
  return say` ${opening}, ${standing.winner ? wordWinner(finding, contest, standing.winner) : noLead}.`;
}

export const wordContest = (finding: Finding, contest: Contest): Wording =>
  say`${wordVerdict(finding, contest)}${wordChange(finding, contest)}`;
