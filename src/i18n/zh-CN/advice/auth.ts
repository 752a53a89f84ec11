/** Advice for authentication errors. */

import type { AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/zh-CN/advice/cautions.ts';

const HOW_OFTEN = '这种情况发生了 {count} 次。';

export const auth: AreaText<'auth'> = {
  'auth-password': {
    title: ['etcd 拒绝了用户 {user} 的登录。', 'etcd 拒绝了用户名或密码。'],
    what: ['密码错误、用户不存在，或该用户只能用证书登录。', HOW_OFTEN],
    steps: {
      correctCredentials: '更正客户端的凭据。留意过期的 Secret 或末尾多余的换行符。',
      resetPassword: '如果密码已丢失，请设置新密码，并更新所有以该用户登录的客户端。',
    },
  },
  'auth-permission': {
    title: ['用户 {user} 没有执行这些请求的权限。', '有用户没有执行这些请求的权限。'],
    what: [
      '它的角色都不涵盖该键或操作，或者该用户不存在。',
      '如果客户端只提供证书而没有密码，证书的通用名称（CN）就是它的用户名。',
      HOW_OFTEN,
    ],
    steps: {
      showRoles: '列出每个角色可以访问的键。',
      grantPermission: '如果客户端应当有权访问，请为它的某个角色授权。不需要写入时请用 `read`。',
    },
  },
  'auth-no-user': {
    title: ['{member} 拒绝了没有凭据的请求。', 'etcd 拒绝了没有凭据的请求。'],
    what: ['身份认证已启用，但客户端没有提供用户名。', HOW_OFTEN],
    steps: {
      tryCredentials: '检查带上凭据后请求是否成功。',
      configureCredentials:
        '在客户端中配置用户名和密码，健康检查和备份任务也不例外。启用 `--client-cert-auth` 后，' +
        'gRPC 客户端也可以使用通用名称为用户名的证书。',
    },
  },
  'auth-jwt-key': {
    title: ['{member} 拒绝了 JWT 令牌的签名。', 'etcd 拒绝了 JWT 令牌的签名。'],
    what: ['这些令牌是用其他密钥或方法签名的。可能是各成员的密钥不同，也可能是密钥已被更换。'],
    steps: {
      compareKeys: '比较所有成员的 `--auth-token` 所指定密钥文件的校验和。',
      shareKeys:
        '让所有成员的 `--auth-token` 使用相同的密钥文件和 `sign-method`，' +
        '然后逐个重启修改过的成员。' +
        KEEP_QUORUM,
    },
  },
  'auth-jwt': {
    title: ['{member} 拒绝了部分 JWT 令牌。', 'etcd 拒绝了部分 JWT 令牌。'],
    what: ['令牌已过期、格式错误，或是用其他密钥签名的。', HOW_OFTEN],
    steps: {
      compareKeys:
        '检查所有成员的 `--auth-token` 是否使用相同的密钥和 `sign-method`，' +
        '以及它们的时钟是否一致。',
      raiseTtl: '如果令牌过期太快，请调大 `--auth-token` 中的 `ttl`。',
    },
  },
  'auth-token': {
    title: ['{member} 拒绝了无效或过期的认证令牌。', 'etcd 拒绝了无效或过期的认证令牌。'],
    what: [
      '客户端发送的令牌未被成员接受。',
      '简单令牌默认在闲置五分钟后过期，重启也可能使其失效。',
      HOW_OFTEN,
    ],
    steps: {
      checkClientErrors: '查看客户端是否报错。如果它重新登录后请求成功，这些警告就没有影响。',
      raiseTtl:
        '调大 `--auth-token-ttl`，或改用重启后仍然有效的 JWT 令牌（`--auth-token=jwt,…`）。',
    },
  },
  'auth-old-revision': {
    title: [
      '{member} 拒绝了用户或角色变更之前签发的令牌。',
      'etcd 拒绝了用户或角色变更之前签发的令牌。',
    ],
    what: ['用户、角色或权限的每次变更都会使现有的 JWT 令牌失效。', HOW_OFTEN],
    steps: {
      compareAuthRevisions:
        '在每个成员上检查认证修订版本是否一致，且没有持续增长（需要 etcd 3.5 或更高版本）。',
    },
  },
};
