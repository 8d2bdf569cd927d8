/**
 * The probability that a SWIM probe of a running member fails, with independent message loss p and k indirect
 * probes: (1 − (1−p)²) (1 − (1−p)⁴)^k (Das, Gupta & Motivala, SWIM, DSN 2002, section 3.2).
 */
export function failedProbe(p: number, k: number): number {
  const delivery = 1 - p;
  return (1 - delivery * delivery) * (1 - delivery ** 4) ** k;
}

/**
 * The expected number of messages in a SWIM probe of a running member: a ping and its ack and, if either is
 * lost, a ping-req, ping, ack and forwarded ack for each of the k indirect probes.
 */
export function messagesPerProbe(p: number, k: number): number {
  const delivery = 1 - p;
  return 1 + delivery + (1 - delivery * delivery) * k * (1 + delivery + delivery ** 2 + delivery ** 3);
}
