// The trial adds this file to a package's tests. They then begin when a client connects.
package gate

import "syscall"

func init() {
	client, _, err := syscall.Accept(3)
	if err != nil {
		panic(err)
	}
	syscall.Write(client, []byte("beginning\n"))
}
