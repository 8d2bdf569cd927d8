/** Who wins along a slider, in words. */
import type { NoLead } from '../../../../content/examples/finding.ts';
import { formatSetting, type Quantity } from '../../../../document/quantity.ts';
import { listSpans, type Track } from '../../../../findings/curves/track.ts';

type Outcomes = Pick<Track, 'values' | 'lines' | 'verdicts'>;

const NO_LEADS: Record<NoLead, string> = {
  succeed: 'the designs succeed alike',
  fail: 'the designs fail alike',
  tie: 'it is a tie',
  close: 'it is too close to call',
  unequal: 'the designs serve unequal shares of the work',
  bound: 'a result is only a lower bound',
};

/** "From 8 GB to 16 GB, the winner is Microservices. At 20 GB, it is a tie." */
export function describeTrack(track: Outcomes, quantity: Quantity): string {
  const sentences = listSpans(track).map(({ first, last, verdict }) => {
    const [from, to] = [first, last].map((index) => formatSetting(track.values[index], quantity));
    const where = first === last ? `At ${from}` : `From ${from} to ${to}`;
    if (verdict.kind === 'winner') return `${where}, the winner is ${track.lines[verdict.line].label}.`;
    return `${where}, ${NO_LEADS[verdict.kind]}.`;
  });
  return sentences.join(' ');
}
