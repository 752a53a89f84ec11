/** The simulator's own errors in a data response. Unlike etcd's, the page translates them. */

const ENDINGS = { down: ' is not running', starting: ' is still starting' } as const;
type MemberProblem = keyof typeof ENDINGS;

export const memberError = (member: string, problem: MemberProblem): string =>
  member + ENDINGS[problem];

export function parseMemberError(
  error: string,
): { readonly member: string; readonly problem: MemberProblem } | undefined {
  const [member = ''] = error.split(' ', 1);
  const problem = (['down', 'starting'] as const).find((one) => error === memberError(member, one));
  return problem && { member, problem };
}
