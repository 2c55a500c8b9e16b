/** The Chinese of the `phrase` messages about etcd. */
export const etcdPhrases: { readonly [english: string]: string } = {
  'There is no etcd on PATH. Install it (on Debian and Ubuntu: apt install etcd-server), or test a running cluster with `faultline run --endpoints`.':
    'PATH 中没有 etcd。请先安装（Debian 和 Ubuntu：apt install etcd-server），或用 `faultline run --endpoints` 测试正在运行的集群。',
  '{0} On macOS, use brew install etcd.': '{0}在 macOS 上可用 brew install etcd 安装。',
  'etcd member {0} cannot be started: {1}.': '无法启动 etcd 成员 {0}：{1}。',
  'etcd member {0} {1}.': 'etcd 成员 {0} {1}。',
  'etcd member {0} found no leader within {1} s.': 'etcd 成员 {0} 在 {1} 秒内未找到领导者。',
  '{0} and {1} belong to different etcd clusters.': '{0} 和 {1} 属于不同的 etcd 集群。',
  'Cannot connect to etcd at {0}: {1}.': '无法连接 {0} 上的 etcd：{1}。',
  'Authentication with etcd at {0} failed: {1}.': '向 {0} 上的 etcd 认证失败：{1}。',
  'etcd at {0} requires authentication: pass --user, or set ETCDCTL_USER and ETCDCTL_PASSWORD.':
    '{0} 上的 etcd 需要认证：请使用 --user，或设置 ETCDCTL_USER 和 ETCDCTL_PASSWORD。',
  'Cannot read and write keys under {0} at {1}: {2}.': '无法在 {1} 上读写 {0} 下的键：{2}。',
  'This experiment was run against {0}. An endpoint in a file or link is never used: name it with `faultline run --endpoints`, or remove "launched" from the experiment to start a local cluster.':
    '此实验曾针对 {0} 运行。文件或链接中的端点一律不会被使用：请用 `faultline run --endpoints` 指定，或从实验中删除 "launched" 以启动本地集群。',
  '--user needs --endpoints.': '--user 需要与 --endpoints 一起使用。',
  '--endpoints needs an experiment for etcd, such as etcd-leader-dies; this one is for {0}.':
    '--endpoints 需要 etcd 的实验，例如 etcd-leader-dies；此实验针对的是 {0}。',
  'the keys of this run could not be removed ({0}); remove them with: etcdctl del --prefix {1}':
    '无法删除此次运行的键（{0}）；请用以下命令删除：etcdctl del --prefix {1}',
  "the experiment's faults are left out: none are injected with --endpoints":
    '已略去实验中的故障：使用 --endpoints 时不注入故障',
  'ignoring {0}: your cluster keeps its own settings': '忽略 {0}：你的集群沿用自己的设置',
  'using keys under {0}, which are removed at the end': '使用 {0} 下的键，结束时会将其删除',
  'an endpoint must not contain credentials; use --user.': '端点中不能包含凭据；请使用 --user。',
  'endpoint {0} is not valid, expected HOST:PORT, http://HOST:PORT or https://HOST:PORT.':
    '第 {0} 个端点无效，应为 HOST:PORT、http://HOST:PORT 或 https://HOST:PORT。',
  'The etcd user has no password: set ETCDCTL_PASSWORD.': 'etcd 用户缺少密码：请设置 ETCDCTL_PASSWORD。',
  'ETCDCTL_CERT and ETCDCTL_KEY are not a certificate and its key ({0}).':
    'ETCDCTL_CERT 和 ETCDCTL_KEY 不是一对证书和私钥（{0}）。',
  '{0} does not name a readable file ({1}).': '{0} 指定的不是可读文件（{1}）。',
  '{0} has no JSON gateway of etcd v3 (HTTP 404). If it is an etcd member started with --config-file, add "enable-grpc-gateway: true" to that file.':
    '{0} 上没有 etcd v3 的 JSON 网关（HTTP 404）。如果它是用 --config-file 启动的 etcd 成员，请在该文件中加入 "enable-grpc-gateway: true"。',
  'etcd at {0} has authentication on, so its JSON gateway refuses a client certificate with a common name. Use a certificate without one, and pass --user.':
    '{0} 上的 etcd 已启用认证，因此其 JSON 网关会拒绝带有通用名称（CN）的客户端证书。请使用不带通用名称的证书，并传入 --user。',
  "this etcd allows only root to read a member's status, so leaders and terms are not recorded":
    '此 etcd 只允许 root 读取成员状态，因此不记录领导者和任期',
}
