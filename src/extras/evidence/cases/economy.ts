/**
 * Runs the cases of cases.json on selfish routing and auctions. A case is a reference figure, with its experiment
 * described in the source's own terms.
 */
import { Chance } from '../../../engine/math/chance.ts';
import { pigou } from '../theory/pigou.ts';
import { secondPriceRevenue } from '../theory/secondPrice.ts';
import { meanOf, replicate, textOf } from '../summary.ts';
import type { Translator } from '../types.ts';

const AUCTIONS = 100_000;

export const economyCases: Translator = ({ scenario: fields, family }, { reps, seed }) => {
  if (family !== 'econ') return null;
  const network = /^Pigou: two links, latency ([\d.]+) and ([\d.]*)x/.exec(textOf(fields.network));
  if (network) {
    // The first link's latency is fixed, and the second's is its load x times a slope, which may be left out.
    const [, fixed, slope] = network;
    const { equilibrium, optimum, priceOfAnarchy } = pigou(Number(fixed), slope === '' ? 1 : Number(slope));
    return { value: [equilibrium, optimum, priceOfAnarchy], reps: 1 };
  }
  if (!/^second price/.test(textOf(fields.auction))) return null;
  const bidders = Number(fields.bidders);
  const revenue = replicate(Math.max(reps, AUCTIONS), seed, (auctionSeed) =>
    drawSecondHighestBid(bidders, new Chance(auctionSeed, 'auction')),
  );
  return {
    ...meanOf(revenue),
    reading: `Sampled with the engine’s random generator only; the engine has no auction module. The closed form gives ${secondPriceRevenue(bidders).toPrecision(6)}.`,
  };
};

function drawSecondHighestBid(bidders: number, chance: Chance): number {
  let first = 0;
  let second = 0;
  for (let i = 0; i < bidders; i++) {
    const bid = chance.uniform();
    if (bid > first) [first, second] = [bid, first];
    else if (bid > second) second = bid;
  }
  return second;
}
