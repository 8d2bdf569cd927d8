/**
 * The laws that scaling data is fitted to, in three families: growth without a limit, approach to a limit, and
 * throughput. An observation's `x` is the size n. Parameters are passed as an array, in the order of
 * `Law.parameters`.
 */
import {
  type Bounded,
  fitLinear,
  fitNonlinear,
  minimize,
  type Model,
  type Observation,
  sumOfSquares,
} from '../regression.ts';
import { type Bounds, clamp } from './sizes.ts';

export const lawIds = [
  ...['constant', 'log', 'linear', 'nlogn', 'quadratic', 'cubic', 'power', 'exponential'],
  ...['amdahl', 'usl', 'plateau'],
  ...['saturating', 'diminishing', 'inverse', 'turning'],
] as const;
export type LawId = (typeof lawIds)[number];

export interface Law {
  id: LawId;
  label: string;
  formula: string;
  parameters: readonly string[];
  model: Model;
  /** `bounds` is the range that a parameter named "limit" may take. */
  fit(data: readonly Observation[], bounds: Bounds): number[];
  /** False if these parameters only imitate another law between the smallest and the largest measured size. */
  isGenuine?(parameters: readonly number[], largest: number, smallest: number): boolean;
  /** The parameter without which the law would be a simpler one. Its interval must exclude 0. */
  essential?: string;
  /** The value that the law approaches as n grows, if there is one. */
  limit?(parameters: readonly number[]): number | undefined;
  /** The size at which the law turns, if it does. */
  turn?(parameters: readonly number[]): number | undefined;
  /** It can also fit values of zero or less. */
  allowsAnySign?: boolean;
}

/** An exponent is stated with two decimals. */
const EXPONENT_ROUNDING = 0.005;
/** The range of slopes on logarithmic axes that a law's name promises, if it names a power of n. */
const NAMED_EXPONENTS: Partial<Record<LawId, readonly [number, number]>> = {
  nlogn: [1, 2],
  quadratic: [2, 2],
  cubic: [3, 3],
};

/** Whether the interval of the measured exponent excludes the one in the law's name. */
export function contradictsExponent(law: LawId, exponent?: Bounded): boolean {
  const [least, most] = NAMED_EXPONENTS[law] ?? [-Infinity, Infinity];
  return (
    exponent !== undefined &&
    (exponent.high < least - EXPONENT_ROUNDING || exponent.low > most + EXPONENT_ROUNDING)
  );
}

/** A cost may leave out this many agents, as n − 1 leaves out the sender. */
const MAX_SHIFT = 3;

/** A law that is linear in its parameters: a, b and c multiply the first, second and third of `terms(n)`. */
function linearLaw(id: LawId, label: string, formula: string, terms: (n: number) => number[]): Law {
  return {
    id,
    label,
    formula,
    parameters: ['a', 'b', 'c'].slice(0, terms(1).length),
    model: (parameters, n) => terms(n).reduce((sum, term, i) => sum + term * parameters[i], 0),
    fit: (data) => fitLinear(data, terms),
    essential: id === 'constant' ? undefined : 'a',
    allowsAnySign: true,
  };
}

/** A linear law of two terms, genuine only if its first is `lead` times its second or more at the largest size. */
function dominantLaw(
  id: LawId,
  label: string,
  formula: string,
  terms: (n: number) => number[],
  { lead } = { lead: 1 },
): Law {
  return {
    ...linearLaw(id, label, formula, terms),
    isGenuine([a, b], largest) {
      const [first, second] = terms(largest);
      return a * first >= lead * Math.abs(b * second);
    },
  };
}

/** a·(n − b)^k. Message counts such as (n − 1)² have this form. */
function shiftedPower(id: LawId, label: string, formula: string, exponent: number): Law {
  return {
    id,
    label,
    formula,
    parameters: ['a', 'b'],
    model: ([a, b], n) => a * (n - b) ** exponent,
    fit(data) {
      // The kth root of the values is a straight line in n.
      // An error of e in y is about e·root / (k·y) in the root, hence the weights. The constant k does not matter.
      const roots = data.map(({ x, y, weight }) => {
        const root = y ** (1 / exponent);
        return { x, y: root, weight: (weight * y) / root };
      });
      const [slope, intercept] = fitLinear(roots, (n) => [n, 1]);
      return [slope ** exponent, -intercept / slope];
    },
    // The shift must be a few agents at most, and small beside the largest size.
    isGenuine: ([, b], largest) => Math.abs(b) <= Math.min(MAX_SHIFT, largest / 8),
  };
}

/**
 * The data on a logarithmic scale. The weights are scaled by y, because an error of e in y is about e / y in ln y.
 */
const logarithms = (data: readonly Observation[]): Observation[] =>
  data.map(({ x, y, weight }) => ({ x, y: Math.log(y), weight: weight * y }));

/** Laws for costs that grow, or shrink, without a limit. Of several forms with one id, the best is reported. */
export const growthLaws: readonly Law[] = [
  linearLaw('constant', 'Constant', 'a', () => [1]),
  linearLaw('log', 'log n', 'a·ln n + b', (n) => [Math.log(n), 1]),
  {
    ...linearLaw('linear', 'Linear', 'a·n + b', (n) => [n, 1]),
    // A rising line that crosses zero, at n = −b/a, far to the right of the origin imitates a steeper law.
    isGenuine: ([a, b], _largest, smallest) => a < 0 || -b / a <= Math.max(MAX_SHIFT, smallest / 3),
  },
  {
    ...linearLaw('nlogn', 'n log n', 'a·n·ln n + b·n', (n) => [n * Math.log(n), n]),
    // The logarithm must dominate, and a curve that starts far to the right imitates a steeper law.
    // It starts, with a value of 0, at n = e^(−b/a).
    isGenuine: ([a, b], largest) => a * Math.log(largest) >= b && -b <= a * Math.log(MAX_SHIFT),
  },
  shiftedPower('quadratic', 'n²', 'a·(n − b)²', 2),
  dominantLaw('quadratic', 'n²', 'a·n² + b', (n) => [n * n, 1]),
  // With a smaller lead, this form imitates any power between 1 and 2.
  dominantLaw('quadratic', 'n²', 'a·n² + b·n', (n) => [n * n, n], { lead: 6 }),
  shiftedPower('cubic', 'n³', 'a·(n − b)³', 3),
  {
    id: 'power',
    label: 'Power law',
    formula: 'a·n^b',
    parameters: ['a', 'b'],
    model: ([a, b], n) => a * n ** b,
    essential: 'b',
    fit(data) {
      const [logFactor, exponent] = fitLinear(logarithms(data), (n) => [1, Math.log(n)]);
      return [Math.exp(logFactor), exponent];
    },
  },
  {
    id: 'exponential',
    label: 'Exponential',
    formula: 'a·e^(b·n)',
    parameters: ['a', 'b'],
    model: ([a, b], n) => a * Math.exp(b * n),
    essential: 'b',
    fit(data) {
      const [logFactor, rate] = fitLinear(logarithms(data), (n) => [1, n]);
      return [Math.exp(logFactor), rate];
    },
    // The slope on log-log axes is b·n. A curve that nowhere changes faster than a cube is no evidence for this law.
    isGenuine: ([, b], largest) => Math.abs(b) * largest >= 3,
  },
];

/** A limit is claimed only if less than this fraction of the way to it lies beyond the largest size. */
const MAX_REMAINING = 0.3;

/**
 * limit + a·decay(n, pace), where the limit stays within the bounds. For a given pace the law is linear in the
 * other two parameters, so the fit searches only the pace, within `paceRange`.
 */
function approachLaw(
  names: Pick<Law, 'id' | 'label' | 'formula' | 'parameters'>,
  decay: (n: number, pace: number) => number,
  paceRange: (smallest: number, largest: number) => [number, number],
): Law {
  const model: Model = ([limit, a, pace], n) => limit + a * decay(n, pace);
  function fitAtPace(data: readonly Observation[], bounds: Bounds, pace: number): number[] {
    const [unboundedLimit, a] = fitLinear(data, (n) => [1, decay(n, pace)]);
    const limit = clamp(unboundedLimit, bounds);
    if (limit === unboundedLimit) return [limit, a, pace];
    // With the limit held at its bound, only `a` remains to be fitted.
    const gaps = data.map((point) => ({ ...point, y: point.y - limit }));
    return [limit, ...fitLinear(gaps, (n) => [decay(n, pace)]), pace];
  }
  return {
    ...names,
    model,
    fit(data, bounds) {
      const errorAt = (pace: number): number => {
        const parameters = fitAtPace(data, bounds, pace);
        return sumOfSquares(data, (n) => model(parameters, n));
      };
      return fitAtPace(data, bounds, minimize(errorAt, ...paceRange(data[0].x, data[data.length - 1].x)));
    },
    isGenuine: ([, , pace], largest, smallest) =>
      decay(largest, pace) <= MAX_REMAINING * decay(smallest, pace),
    limit: ([limit]) => limit,
    allowsAnySign: true,
  };
}

/** Laws for values that rise or fall towards a limit, and are not a throughput. */
const limitLaws: readonly Law[] = [
  approachLaw(
    {
      id: 'saturating',
      label: 'Exponential approach',
      formula: 'limit + a·e^(−n/scale)',
      parameters: ['limit', 'a', 'scale'],
    },
    (n, scale) => Math.exp(-n / scale),
    (smallest, largest) => [smallest / 8, 4 * largest],
  ),
  approachLaw(
    {
      id: 'diminishing',
      label: 'Power-law approach',
      formula: 'limit + a·n^(−b)',
      parameters: ['limit', 'a', 'b'],
    },
    (n, b) => n ** -b,
    () => [0.05, 4],
  ),
  {
    ...linearLaw('inverse', '1/n with a floor', 'a/n + b', (n) => [1 / n, 1]),
    isGenuine: ([a, b]) => a > 0 && b > 0,
    limit: ([, b]) => b,
  },
];

/** A cost with a part that the agents share and a part that each of them adds. */
const turningLaw: Law = {
  ...linearLaw('turning', '1/n, then linear', 'a/n + b + c·n', (n) => [1 / n, 1, n]),
  // The minimum, at √(a/c), must lie among the measured sizes.
  isGenuine: ([a, , c], largest, smallest) => c > 0 && a > c * smallest ** 2 && a < c * largest ** 2,
  essential: 'c',
  turn: ([a, , c]) => (a > 0 && c > 0 ? Math.sqrt(a / c) : undefined),
};

/** The Universal Scalability Law. α is contention, β the cost of coherency, and γ the throughput of one agent. */
const usl: Model = ([alpha, beta, gamma], n) => (gamma * n) / (1 + alpha * (n - 1) + beta * n * (n - 1));

/** Fits [α, β, γ] with α or β held at 0 unless it is free. Null if a free one comes out negative. */
function fitUsl(data: readonly Observation[], free: { alpha: boolean; beta: boolean }): number[] | null {
  const isFree = [free.alpha, free.beta, true];
  const dropHeld = (all: number[]): number[] => all.filter((_, i) => isFree[i]);
  const restoreHeld = (freeValues: readonly number[]): number[] => {
    const rest = [...freeValues];
    return isFree.map((isFitted) => (isFitted ? (rest.shift() as number) : 0));
  };
  // n / X is linear in α/γ, β/γ and 1/γ, which gives the starting values. An error of e in the throughput X is about
  // e·n / X² in n / X, hence the weights.
  const inverted = data.map(({ x, y, weight }) => ({ x, y: x / y, weight: (weight * y * y) / x }));
  const linearFit = fitLinear(inverted, (n) => dropHeld([n - 1, n * (n - 1), 1]));
  const [alphaOverGamma, betaOverGamma, inverseGamma] = restoreHeld(linearFit);
  // An estimate that is not positive is replaced by a plausible start.
  const gamma = inverseGamma > 0 ? 1 / inverseGamma : data[0].y / data[0].x;
  const alpha = alphaOverGamma > 0 ? alphaOverGamma * gamma : 1e-3;
  const beta = betaOverGamma > 0 ? betaOverGamma * gamma : 1e-6;
  const model: Model = (freeValues, n) => usl(restoreHeld(freeValues), n);
  const fitted = fitNonlinear(data, model, dropHeld([alpha, beta, gamma]));
  return fitted.every((value) => value > 0) ? restoreHeld(fitted) : null;
}

/** [α, 0, γ]: Amdahl's law is the USL with β = 0. Without contention it is a line through the origin. */
function fitAmdahl(data: readonly Observation[]): number[] {
  return fitUsl(data, { alpha: true, beta: false }) ?? [0, 0, ...fitLinear(data, (n) => [n])];
}

/**
 * Laws for a throughput X(n) that has a limit. Amdahl's law and the Universal Scalability Law (N. Gunther,
 * Guerrilla Capacity Planning, 2007) are fitted with α, β ≥ 0.
 */
const capacityLaws: readonly Law[] = [
  {
    id: 'amdahl',
    label: 'Amdahl’s law',
    formula: 'γn / (1 + α(n − 1))',
    parameters: ['alpha', 'gamma'],
    model: ([alpha, gamma], n) => usl([alpha, 0, gamma], n),
    fit(data) {
      const [alpha, , gamma] = fitAmdahl(data);
      return [alpha, gamma];
    },
    // Contention must cost about a tenth of the throughput at the largest size, or the curve is still a line.
    isGenuine: ([alpha], largest) => alpha < 1 && alpha * largest > 0.1,
    essential: 'alpha',
    limit: ([alpha, gamma]) => (alpha > 0 ? gamma / alpha : undefined),
  },
  {
    id: 'usl',
    label: 'Universal Scalability Law',
    formula: 'γn / (1 + α(n − 1) + βn(n − 1))',
    parameters: ['alpha', 'beta', 'gamma'],
    model: usl,
    fit(data) {
      const withBoth = fitUsl(data, { alpha: true, beta: true });
      if (withBoth) return withBoth;
      // The best fit then has α = 0 or β = 0.
      const withoutBeta = fitAmdahl(data);
      const withoutAlpha = fitUsl(data, { alpha: false, beta: true });
      const error = (parameters: number[]): number => sumOfSquares(data, (n) => usl(parameters, n));
      return withoutAlpha && error(withoutAlpha) < error(withoutBeta) ? withoutAlpha : withoutBeta;
    },
    isGenuine: ([, beta]) => beta > 0,
    essential: 'beta',
    limit: ([alpha, beta, gamma]) => (alpha > 0 && beta === 0 ? gamma / alpha : undefined),
    turn: ([alpha, beta]) => (beta > 0 && alpha < 1 ? Math.sqrt((1 - alpha) / beta) : undefined),
  },
];

const roundedKnee: Model = ([limit, knee, sharpness], n) =>
  limit / (1 + (knee / n) ** Math.abs(sharpness)) ** (1 / Math.abs(sharpness));

const sharpKnee: Model = ([limit, knee], n) => limit * Math.min(1, n / knee);

/**
 * Linear growth that meets a hard limit, as at a bottleneck, with a rounded knee or a sharp one. Amdahl's law
 * approaches its limit too slowly for that.
 */
export const plateauLaws: readonly Law[] = [
  {
    id: 'plateau',
    label: 'Bottleneck',
    formula: 'limit / (1 + (knee/n)^sharpness)^(1/sharpness)',
    parameters: ['limit', 'knee', 'sharpness'],
    model: roundedKnee,
    fit(data) {
      // The search starts from the last value, and from the size at which growth in proportion would reach it.
      const limit = data[data.length - 1].y;
      const knee = (limit * data[0].x) / data[0].y;
      const sharpness = 3;
      return fitNonlinear(data, roundedKnee, [limit, knee, sharpness]).map(Math.abs);
    },
    limit: ([limit]) => limit,
  },
  {
    id: 'plateau',
    label: 'Bottleneck',
    formula: 'limit·min(1, n/knee)',
    parameters: ['limit', 'knee'],
    model: sharpKnee,
    fit(data) {
      const fitAt = (knee: number): number[] => [...fitLinear(data, (n) => [sharpKnee([1, knee], n)]), knee];
      const errorAt = (knee: number): number => {
        const parameters = fitAt(knee);
        return sumOfSquares(data, (n) => sharpKnee(parameters, n));
      };
      return fitAt(minimize(errorAt, data[0].x, data[data.length - 1].x));
    },
    limit: ([limit]) => limit,
  },
];

export const allLaws: readonly Law[] = [
  ...growthLaws,
  ...limitLaws,
  turningLaw,
  ...capacityLaws,
  ...plateauLaws,
];

export const allowsAnySign = (id: LawId): boolean =>
  allLaws.some((law) => law.id === id && law.allowsAnySign);
