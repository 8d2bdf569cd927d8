import type { Pausing } from './pausing.ts';

/** What an environment with data offers a learner, as `host.training`. A model is a vector of `dimension` numbers. */
export interface Training {
  dimension(): number;
  /** The model that everyone starts from. */
  begin(into: Float64Array): void;
  /** Gradient of an agent's own loss at a model, on a fresh minibatch or with fresh noise where the environment has such. */
  gradient(agent: number, model: Float64Array, into: Float64Array): void;
  /** The same with pauses: an agent may hold a million samples. */
  findingGradient(agent: number, model: Float64Array, into: Float64Array): void | Pausing;
  /** An agent's own loss at a model, exact. */
  loss(agent: number, model: Float64Array): number;
  /** Samples an agent holds, by which FedAvg weighs it. */
  weight(agent: number): number;
  /** Share of held-out samples that a model gets right, or of the variance of held-out numbers that it explains, below 0 if it is worse than their mean; NaN where nothing is held out. */
  accuracy(model: Float64Array): number;
  /** Whether what is foretold are numbers, not kinds. */
  foretellsNumbers(): boolean;
  /** The model of least mean loss over samples, or with `evenly` over agents; null where no closed form is known. */
  optimum(evenly: boolean): Pausing<Float64Array | null>;
}
