import { EQUIVOCATING, type Host, LYING } from './host.ts';

/** Whether everything that an agent reports is false, because it is Byzantine or has no honesty. */
export const isLiar = ({ byzantine, traits }: Host, agent: number): boolean =>
  byzantine[agent] === LYING || byzantine[agent] === EQUIVOCATING || traits.honesty[agent] === 0;
