/**
 * The tree of losers over the lanes of a merge (Knuth, "The Art of Computer Programming", 5.4.1).
 *
 *             1              a node has the lane that lost there, and the window of its row
 *         2       3
 *       a   b   c   -        the leaves are the lanes, and ended ones up to a power of two
 *
 * Invariants:
 * - All paths have one length: the end of a loop over shorter and longer ones could not be foreseen.
 */
import { compareKeys } from './keys';
import { Lane, newLane } from './lane';
import { reserve } from './memory';

@unmanaged
class Node {
  window: u64;
  loser: Lane;
}
const NODE_BYTES: usize = 16;

let leaves: i32 = 0;
let lanes: usize = 0;
let nodes: usize = 0;

/** Begins with so many lanes without rows. */
export function beginTree(count: i32): void {
  leaves = 1 << (32 - clz(count - 1));
  lanes = reserve(4 * leaves);
  nodes = reserve(NODE_BYTES * leaves);
  const none = newLane(count);
  none.isEnded = true;
  for (let number = 0; number < leaves; number += 1)
    store<Lane>(lanes + 4 * number, number < count ? newLane(number) : none);
}

/** Returns a lane by its number. */
export function laneAt(number: i32): Lane {
  return load<Lane>(lanes + 4 * number);
}

/** Plays all games below a node anew. Returns the winner. */
export function playAll(number: i32 = 1): Lane {
  if (number >= leaves) return laneAt(number - leaves);
  const left = playAll(2 * number);
  const right = playAll(2 * number + 1);
  const wins = isBefore(left, right);
  const loser = wins ? right : left;
  const node = nodeAt(number);
  node.loser = loser;
  node.window = loser.isEnded ? u64.MAX_VALUE : loser.row.window;
  return wins ? left : right;
}

/** Plays the path of the winner, which has moved to a row. Who wins cannot be foreseen, so that is calculated: a branch would be mistaken every other time. */
export function play(lane: Lane): Lane {
  let best = changetype<usize>(lane);
  let window = lane.row.window;
  for (let number = (leaves + lane.number) >> 1; number > 0; number >>= 1) {
    const node = nodeAt(number);
    const keeper = changetype<usize>(node.loser);
    const other = node.window;
    const wins = other == window ? isBefore(node.loser, changetype<Lane>(best)) : other < window;
    const change = (keeper ^ best) & -(<i32>wins);
    node.loser = changetype<Lane>(keeper ^ change);
    node.window = max(window, other);
    best ^= change;
    window = min(window, other);
  }
  return changetype<Lane>(best);
}

/** Orders the rows of two lanes: key ascending, timestamp descending, then the earlier lane. */
function isBefore(left: Lane, right: Lane): bool {
  if (left.isEnded || right.isEnded) return !left.isEnded;
  const a = left.row;
  const b = right.row;
  const order = compareKeys(a.key, a.keyLength, b.key, b.keyLength, left.stem);
  if (order != 0) return order < 0;
  return a.timestamp != b.timestamp ? a.timestamp > b.timestamp : left.number < right.number;
}

function nodeAt(number: i32): Node {
  return changetype<Node>(nodes + NODE_BYTES * number);
}
