/**
 * Vote counts for several questions. A result is a nonzero number, and equal numbers are the same result,
 * right or wrong. Each question has a linked list of its distinct results, in order of first appearance.
 */
export interface Votes {
  /** The head of each question's list, as an index into the arrays below, or -1 if it has no votes. */
  first: Int32Array;
  /** By list entry: the index of the next entry or -1, the result, and its votes. */
  next: number[];
  result: number[];
  count: number[];
  /** How many of the votes for a result have passed a test. */
  passed: number[];
}

export const createVotes = (questions: number): Votes => ({
  first: new Int32Array(questions).fill(-1),
  next: [],
  result: [],
  count: [],
  passed: [],
});

/** Adds `count` votes for a result, of which `passed` have passed a test. A new result joins the end of the list. */
export function castVote(votes: Votes, question: number, result: number, count = 1, passed = 0): void {
  let last = -1;
  for (let i = votes.first[question]; i >= 0; i = votes.next[i]) {
    if (votes.result[i] === result) {
      votes.count[i] += count;
      votes.passed[i] += passed;
      return;
    }
    last = i;
  }
  const added = votes.result.length;
  if (last < 0) votes.first[question] = added;
  else votes.next[last] = added;
  votes.next.push(-1);
  votes.result.push(result);
  votes.count.push(count);
  votes.passed.push(passed);
}

/** Discards the votes on a question. */
export function clearVotes(votes: Votes, question: number): void {
  votes.first[question] = -1;
}

/**
 * The winning result, or 0 without votes. Passed tests count first, then votes; the earliest result wins
 * ties.
 */
export function mostCommon(votes: Votes, question: number): number {
  let best = votes.first[question];
  if (best < 0) return 0;
  for (let i = votes.next[best]; i >= 0; i = votes.next[i]) {
    const leadInTests = votes.passed[i] - votes.passed[best];
    const isBetter = leadInTests === 0 ? votes.count[i] > votes.count[best] : leadInTests > 0;
    if (isBetter) best = i;
  }
  return votes.result[best];
}

/** Like `mostCommon`, but tests do not count. */
export function mostVoted(votes: Votes, question: number): number {
  let best = votes.first[question];
  if (best < 0) return 0;
  for (let i = votes.next[best]; i >= 0; i = votes.next[i]) if (votes.count[i] > votes.count[best]) best = i;
  return votes.result[best];
}

/** The votes for the two most common results, the larger count first. */
export function topCounts(votes: Votes, question: number): [most: number, second: number] {
  let [most, second] = [0, 0];
  for (let i = votes.first[question]; i >= 0; i = votes.next[i]) {
    second = Math.max(second, Math.min(most, votes.count[i]));
    most = Math.max(most, votes.count[i]);
  }
  return [most, second];
}

/** Adds the votes on `question` to those on `intoQuestion` in another tally. */
export function mergeVotes(votes: Votes, question: number, into: Votes, intoQuestion: number): void {
  for (let i = votes.first[question]; i >= 0; i = votes.next[i])
    castVote(into, intoQuestion, votes.result[i], votes.count[i], votes.passed[i]);
}
