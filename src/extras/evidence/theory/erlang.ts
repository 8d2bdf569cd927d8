/**
 * Erlang B: the probability that an arrival finds all servers busy and is lost, at an offered load of a
 * erlangs. Uses the recursion B(i) = aB(i−1) / (i + aB(i−1)). A. K. Erlang 1917; Kleinrock 1975, section 3.5.
 */
export function erlangB(servers: number, offered: number): number {
  let blocked = 1;
  for (let i = 1; i <= servers; i++) blocked = (offered * blocked) / (i + offered * blocked);
  return blocked;
}

/**
 * Erlang C: the probability that an arrival must wait in an M/M/c queue, or 1 if the queue is unstable.
 * Kleinrock 1975, section 3.4.
 */
export function erlangC(servers: number, offered: number): number {
  if (offered >= servers) return 1;
  const blocked = erlangB(servers, offered);
  return (servers * blocked) / (servers - offered * (1 - blocked));
}

/** The mean wait in an M/M/c queue, in the rates' unit of time, or Infinity if the queue is unstable. */
export function meanQueueWait(servers: number, arrivalRate: number, serviceRate: number): number {
  const spare = servers * serviceRate - arrivalRate;
  return spare <= 0 ? Infinity : erlangC(servers, arrivalRate / serviceRate) / spare;
}
